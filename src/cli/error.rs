//! Errors that end a command.

use std::fmt::Display;
use std::path::Path;
use std::process::ExitCode;

use crate::output;

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// What went wrong, with advice on fixing it.
#[derive(Debug)]
pub(crate) struct Error {
    message: String,
    help: Vec<String>,
}

impl Error {
    /// As with grep, status 1 is a negative answer and 2 is an error.
    pub const STATUS: u8 = 2;

    pub fn new(message: impl Into<String>) -> Self {
        Self { message: message.into(), help: Vec::new() }
    }

    pub fn read(path: &Path, cause: impl Display) -> Self {
        Self::new(format!("cannot read `{}`: {cause}", path.display()))
    }

    pub fn write(path: &Path, cause: impl Display) -> Self {
        Self::new(format!("cannot write `{}`: {cause}", path.display()))
    }

    pub fn help(mut self, advice: impl Into<String>) -> Self {
        self.help.push(advice.into());
        self
    }

    /// Suggests the closest candidate, if it is close enough for `typed` to be a typo.
    pub fn suggest<'a>(self, typed: &Path, candidates: impl Iterator<Item = &'a str>) -> Self {
        let typed = typed.to_string_lossy().to_lowercase();
        match candidates.map(|name| (strsim::osa_distance(&typed, name), name)).min() {
            Some((distance, name)) if distance <= name.len() / 3 => self.help(format!("did you mean `{name}`?")),
            _ => self,
        }
    }

    /// Prints the error and returns the exit status.
    pub fn report(&self) -> ExitCode {
        output::error(&self.message);
        self.help.iter().for_each(output::help);
        ExitCode::from(Self::STATUS)
    }
}
