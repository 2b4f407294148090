//! An alias of `monscope picture`, kept for compatibility.

fn main() -> std::process::ExitCode {
    monscope_cli::still()
}
