//! The `monscope` executable: the commands of [`monscope_cli`], with the page embedded.

use monscope_cli::Site;

fn main() -> std::process::ExitCode {
    #[cfg(feature = "page")]
    let site = Site::embedded(include!(concat!(env!("OUT_DIR"), "/files.rs")), env!("MONSCOPE_IS_SMALL") == "yes");
    #[cfg(not(feature = "page"))]
    let site = Site::omitted("this monscope was built without the page; reinstall it without `--no-default-features`");
    monscope_cli::main(site)
}
