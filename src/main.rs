//! The program. The library has all of it, so that its tests and the program share one build.

fn main() -> std::process::ExitCode {
    mulstringfuzz::program::main()
}
