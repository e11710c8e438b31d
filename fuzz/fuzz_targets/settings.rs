//! Files of profiles, of settings, of screening and of experiments: any text is read or refused,
//! and what was read is written and read as the same.
#![no_main]

use libfuzzer_sys::fuzz_target;
use msf_solvers::solver::profile::{Profile, Profiles, SolverSpec};
use mulstringfuzz::fuzz_entries::{check_config, check_experiment, check_run};
use mulstringfuzz_fuzz::{file, folder};

fuzz_target!(|bytes: &[u8]| {
    let path = file("file.toml", bytes);
    if let Ok(profiles) = Profiles::with_file(Some(&path)) {
        for profile in profiles.iter() {
            let toml = toml::to_string(profile).expect("writable");
            assert_eq!(&toml::from_str::<Profile>(&toml).expect("own TOML"), profile);
            let spec =
                SolverSpec { name: profile.name.clone(), version: None, options: Vec::new() };
            drop(profiles.get(&spec).expect("a profile of this name"));
        }
    }

    check_config(&path, |toml| file("config.toml", toml.as_bytes()));

    file("config.toml", b"");
    file("screening.toml", bytes);
    check_run(folder());

    check_experiment(&path);
});
