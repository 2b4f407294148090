//! `monscope completions`: prints a shell completion script.

use clap_complete::Shell;

use crate::error::Result;
use crate::output;

pub(crate) fn execute(shell: Shell) -> Result<()> {
    // Rebuild the command without its hidden subcommands, which the generator would otherwise offer.
    let command = crate::command();
    let mut visible_command = clap::Command::new("monscope")
        .version(env!("CARGO_PKG_VERSION"))
        .args(command.get_arguments())
        .subcommands(command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set()));

    // Generate into a buffer, because `clap_complete` panics if it writes to a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut visible_command, "monscope", &mut script);
    output::print_raw(&script)
}
