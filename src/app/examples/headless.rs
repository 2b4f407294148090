//! The original name of `monscope run`. It requires `--until` or `--until-ms`.

fn main() -> std::process::ExitCode {
    monscope_cli::headless()
}
