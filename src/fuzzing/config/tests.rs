use super::*;
use msf_smt::smtlib::dialect::Dialect;

fn settings(text: &str) -> RunOptions {
    toml::from_str(text).expect("valid settings")
}

fn resolved(text: &str) -> RunConfig {
    RunConfig::resolve(settings(text)).unwrap()
}

#[test]
fn defaults_are_the_papers() {
    let config = RunConfig::resolve(RunOptions::default()).unwrap();
    assert_eq!((config.population, config.crossover, config.mutation), (40, 0.75, 0.25));
    assert_eq!(
        (config.limit, config.confirm.limit),
        (Duration::from_secs(5), Duration::from_secs(20))
    );
    assert_eq!(config.observe_limit, Duration::from_secs(1));
    assert_eq!(config.confirm.share, 0.25);
}

#[test]
fn the_command_line_wins_over_the_file() {
    let file = settings("population = 60\nlimit = '2s'\n[coverage]\nmode = 'paper'");
    let line = RunOptions { population: Some(8), ..RunOptions::default() };
    let config = RunConfig::resolve(line.or(file)).unwrap();
    assert_eq!(config.population, 8);
    assert_eq!(config.limit, Duration::from_secs(2));
    assert_eq!(
        config.confirm.limit,
        Duration::from_secs(8),
        "four times the limit that was chosen"
    );
    assert_eq!(config.coverage_mode, CoverageMode::Paper);
}

#[test]
fn a_resolved_configuration_reads_back() {
    let mut config = resolved("budget = '10m'\nvariant = 'stringfuzz'\nseed = 9");
    config.resolved = Some(Resolved {
        target_dialect: Dialect::SmtLib25,
        reference_dialect: Dialect::SmtLib26,
        logic: "QF_S".into(),
        rejected: vec!["str.rev".into()],
        traceless: true,
    });
    let text = config.to_toml().unwrap();
    assert_eq!(resolved(&text), config, "{text}");
}

#[test]
fn a_target_without_traces_is_crowded_by_distance() {
    let mut config = resolved("");
    assert!(config.crowds_by_traces());
    // Runs that were recorded without this key keep their course.
    let table = "[resolved]\ntarget-dialect = 'smtlib-2.5'\nreference-dialect = 'smtlib-2.5'\n\
                 logic = 'QF_S'\nrejected = []\n";
    config = resolved(table);
    assert!(config.crowds_by_traces());
    config = resolved(&format!("{table}traceless = true\n"));
    assert!(!config.crowds_by_traces());
}

#[test]
fn unknown_keys_and_bad_ranges_are_refused() {
    let refusal = |text| toml::from_str::<RunOptions>(text).unwrap_err().to_string();
    assert!(refusal("popsize = 4").contains("popsize"));
    assert!(refusal("limit = '5'").contains("write a number and a unit"));
    let message = RunConfig::resolve(settings("crossover = 1.5")).unwrap_err().to_string();
    assert_eq!(message, "`crossover` must be from 0 to 1, not 1.5");
    assert!(RunConfig::resolve(settings("population = 0")).is_err());
}

#[test]
fn a_resumed_run_may_change_when_it_stops_and_nothing_else() {
    let run = resolved("budget = '1m'\npopulation = 8");
    let longer = settings("budget = '2m'\npopulation = 8").resuming(&run).unwrap();
    assert_eq!(longer.stop.budget, Some(Duration::from_secs(120)));
    let pinned = RunConfig { target: "z3@5.4.1 a=b".to_owned(), ..run.clone() };
    assert!(
        settings("target = 'z3 a=b'").resuming(&pinned).is_ok(),
        "the version that the run began with"
    );
    assert!(settings("target = 'z3@5.4.1 a=b'").resuming(&pinned).is_ok());
    for other in ["z3", "z3@5.4.0 a=b", "cvc5 a=b"] {
        assert!(settings(&format!("target = '{other}'")).resuming(&pinned).is_err(), "{other}");
    }
    let message = settings("population = 9").resuming(&run).unwrap_err().to_string();
    assert!(message.starts_with("`population` affects the search"), "{message}");
}

#[test]
fn paths_in_a_file_are_relative_to_the_file() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("run.toml");
    std::fs::write(&path, "seeds = 'corpus'").unwrap();
    assert_eq!(RunOptions::read(&path).unwrap().seeds, Some(folder.path().join("corpus")));
}

#[test]
fn a_solver_that_is_named_by_a_relative_path_is_recorded_by_an_absolute_one() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("run.toml");
    let beside = folder.path().join("build/mine").display().to_string();
    std::fs::create_dir(folder.path().join("build")).unwrap();
    std::fs::write(&beside, "").unwrap();
    let text = "target = './build/mine@4.8 a=b  c=d'\nreference = './not-there -q'\n\
                instrumented = 'z3-gcov x=y'";
    std::fs::write(&path, text).unwrap();
    let RunOptions { target, reference, instrumented, .. } = RunOptions::read(&path).unwrap();
    assert_eq!(target, Some(format!("{beside}@4.8 a=b  c=d")));
    let here = std::env::current_dir().unwrap().join("not-there").display().to_string();
    assert_eq!(
        (reference, instrumented.as_deref()),
        (Some(format!("{here} -q")), Some("z3-gcov x=y"))
    );
}

#[test]
fn observed_runs_are_part_of_the_configuration() {
    let toml = "trace = { max-lines = 7 }\nobserve = { runs = \"apart\", soft-limit = 9 }";
    let config = resolved(toml);
    assert_eq!((config.trace_max_lines, config.observe_soft_limit), (Some(7), Some(9)));
    assert_eq!(resolved(&config.to_toml().unwrap()), config);
    let other = settings("observe = { soft-limit = 8 }");
    std::assert_matches!(
        other.resuming(&config),
        Err(ConfigError::FixedOnResume { key: "observe.soft-limit" })
    );
    // A trace without lines would end every run at its first.
    let none = RunConfig::resolve(settings("trace = { max-lines = 0 }"));
    std::assert_matches!(none, Err(ConfigError::Range { key: "trace.max-lines", .. }));
}

#[test]
fn only_stringfuzz_times_several_times() {
    let timings = |text: &str| resolved(text).timings;
    assert_eq!([timings("variant = 'stringfuzz'"), timings("variant = 'default'")], [8, 1]);
    let few = |variant: &str| timings(&format!("timings = 3\nvariant = '{variant}'"));
    assert_eq!([few("stringfuzz-runtime-difference"), few("only-time")], [3, 1]);
    let refused = RunConfig::resolve(settings("timings = 0\nvariant = 'stringfuzz'")).unwrap_err();
    assert_eq!(refused.to_string(), "`timings` must be 1 or more, not 0");
}

#[test]
fn the_file_names_every_variant_and_option() {
    let screening = "[screening]\nsmall-slots = 3\nsmall-skipped = 0\nscheduled = false\n\
                  unknown-counts = true\ncompares-work = true\n\
                  ladder = { first = 0.1, reference-short = 0.1, reference-long = 0.2, last = 0.5 \
                  }";
    for text in [
        &format!(
            "variant = 'work-no-probes'\nfurther-references = ['z3']\nadded.mutators = ['mine']\n\
             {screening}"
        ),
        "variant = 'diverse'\nladder = false",
        "variant = 'paper'\nladder = true",
    ] {
        let config = resolved(text);
        assert_eq!(resolved(&config.to_toml().unwrap()), config, "{text}");
    }
}

#[test]
fn work_is_the_default_unless_an_option_needs_another_search() {
    for text in [
        "",
        "seeds = 'a'",
        "generator = 'all'",
        "instrumented = 'none'",
        "added.generators = ['mine']",
        "instrumented = 'z3-gcov'",
        "added.mutators = ['mine']",
        "mutation = 0.5\nadded.objectives = ['mine']",
    ] {
        assert_eq!(settings(text).default_variant(), Variant::Work, "{text}");
    }
    for text in ["mutation = 0.5", "mutation = 0.5\ninstrumented = 'z3-gcov'", "ladder = false"] {
        assert_eq!(settings(text).default_variant(), Variant::Diverse, "{text}");
    }

    let named = settings("variant = 'diverse'").unless_told(Variant::Work);
    assert_eq!(named.variant, Some(Variant::Diverse));
}

#[test]
fn the_generator_small_means_the_variant_smallest() {
    let translated = |text: &str| settings(text).with_small_as_variant();
    assert_eq!(translated("generator = 'small'").unwrap(), settings("variant = 'smallest'"));
    assert_eq!(translated("generator = 'all'").unwrap(), settings("generator = 'all'"));
    assert!(translated("generator = 'small'\nvariant = 'paper'").is_err());
}
