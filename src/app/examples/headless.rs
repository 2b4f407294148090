//! An alias of `monscope run`, kept for compatibility. Requires `--until` or `--until-ms`.

fn main() -> std::process::ExitCode {
    monscope_cli::headless()
}
