//! The experiments are built into the program, so a new file among them must compile it again.

fn main() {
    println!("cargo::rerun-if-changed=experiments");
}
