//! Resumes and replays runs of any format.

mod kept;
mod mark;
mod replay;
mod resume;

pub(crate) use replay::replay;
pub(crate) use resume::upgrade_checkpoint;

use super::store::complete_store;
use crate::fuzzing::campaign::{Campaign, CampaignError, Report};

/// Runs a campaign with all candidates that its folder has.
pub(crate) fn run_campaign(campaign: Campaign<'_>) -> Result<Report, CampaignError> {
    let root = campaign.recorder.directory().root();
    let store = complete_store(root, campaign.read_store()?, &campaign.store_setting())?;
    campaign.run(store)
}
