//! The original name of `monscope picture`.

fn main() -> std::process::ExitCode {
    monscope_cli::still()
}
