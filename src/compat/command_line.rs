//! The released types of the command line.

pub(super) mod cli;
pub(super) mod fuzz;
pub(super) mod reduce;
pub(super) mod similarity;

/// Lets clap parse a released type as today's `$arguments`, which `$convert` turns into it or
/// refuses. An update converts with `$update`, if one is given.
macro_rules! parse_as {
    ($released:ty, $arguments:ty, $convert:path) => {
        parse_as!($released, $arguments, $convert, $convert);
    };
    ($released:ty, $arguments:ty, $convert:path, $update:expr) => {
        impl clap::FromArgMatches for $released {
            fn from_arg_matches(matches: &clap::ArgMatches) -> Result<Self, clap::Error> {
                $convert(<$arguments>::from_arg_matches(matches)?)
            }

            fn update_from_arg_matches(
                &mut self,
                matches: &clap::ArgMatches,
            ) -> Result<(), clap::Error> {
                let mut arguments = <$arguments>::from(self.clone());
                arguments.update_from_arg_matches(matches)?;
                let update: fn($arguments) -> Result<Self, clap::Error> = $update;
                *self = update(arguments)?;
                Ok(())
            }
        }

        impl clap::Args for $released {
            fn group_id() -> Option<clap::Id> {
                <$arguments>::group_id()
            }

            fn augment_args(command: clap::Command) -> clap::Command {
                <$arguments>::augment_args(command)
            }

            fn augment_args_for_update(command: clap::Command) -> clap::Command {
                <$arguments>::augment_args_for_update(command)
            }
        }
    };
}
use parse_as;
