//! The `monscope` executable: the commands of [`monscope_cli`], with the page embedded.

fn main() -> std::process::ExitCode {
    monscope_cli::main(include!(concat!(env!("OUT_DIR"), "/site.rs")))
}
