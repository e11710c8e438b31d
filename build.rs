//! Compiles the fork server's library, which the program embeds, so that users need no compiler for it.

use std::path::PathBuf;

const SOURCE: &str = "launchers/fork_server.c";

fn main() {
    // The experiments are built into the program, so a new file among them must compile it again.
    println!("cargo::rerun-if-changed=experiments");
    println!("cargo::rerun-if-changed={SOURCE}");
    let library = PathBuf::from(std::env::var_os("OUT_DIR").expect("cargo names the folder")).join("fork_server.so");
    // Without the user's CFLAGS: the library is loaded into solvers, which have no runtime of a sanitizer.
    let mut compiler = std::process::Command::new(cc::Build::new().get_compiler().path());
    compiler.args(["-std=gnu11", "-O2", "-shared", "-fPIC", SOURCE, "-ldl", "-o"]).arg(library);
    assert!(compiler.status().is_ok_and(|status| status.success()), "cannot compile {SOURCE}: {compiler:?}");
}
