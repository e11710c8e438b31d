//! Compiles the libraries that are preloaded into solvers. The program embeds them, so that users
//! need no compiler for them.

use std::path::PathBuf;

fn main() {
    let [system, processor] = ["OS", "ARCH"]
        .map(|key| std::env::var(format!("CARGO_CFG_TARGET_{key}")).unwrap_or_default());
    if system != "linux" || processor != "x86_64" {
        println!(
            "cargo::error=mulstringfuzz runs only on Linux on x86-64, and this build is for \
             {system} on {processor}."
        );
        return;
    }

    println!("cargo::rerun-if-changed=launchers");
    let folder = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo names the folder"));
    for (name, needed) in [("fork_server", "-ldl"), ("stack_sampler", "-lrt")] {
        let source = format!("launchers/{name}.c");
        // Without the user's CFLAGS: solvers have no runtime of a sanitizer.
        let mut compiler = std::process::Command::new(cc::Build::new().get_compiler().path());
        compiler.args(["-std=gnu11", "-O2", "-shared", "-fPIC", &source, needed, "-o"]);
        compiler.arg(folder.join(format!("{name}.so")));
        assert!(
            compiler.status().is_ok_and(|status| status.success()),
            "cannot compile {source}: {compiler:?}"
        );
    }
}
