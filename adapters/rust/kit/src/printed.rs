//! What a node prints. All of it reaches standard error. In a traced run, it passes through a file on
//! its way there, and also goes into the node's `log`. Whitewater names that file, and reads what a
//! crash leaves in it.

use std::cell::RefCell;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::mem::take;

/// Of what a node prints in one call, the end is kept.
const BYTES_MAX: usize = 1 << 16;

thread_local! {
    /// `None` unless the kit has taken over standard output.
    static PRINTED: RefCell<Option<Printed>> = const { RefCell::new(None) };
}

struct Printed {
    standard_error: File,
    /// The file that captures printed text. It is `Some(None)` if none is available.
    file: Option<Option<File>>,
    is_diverted: bool,
    lines: Vec<String>,
}

/// Returns standard output, for the answers. From then on, what is printed goes to standard error.
#[cfg(unix)]
pub fn take_over() -> io::Result<impl Write> {
    use std::os::fd::AsFd;
    let answers = File::from(io::stdout().as_fd().try_clone_to_owned()?);
    let standard_error = File::from(io::stderr().as_fd().try_clone_to_owned()?);
    divert(&standard_error);
    PRINTED.set(Some(Printed { standard_error, file: None, is_diverted: false, lines: vec![] }));
    Ok(answers)
}

#[cfg(not(unix))]
pub fn take_over() -> io::Result<impl Write> {
    Ok(io::stdout().lock())
}

/// Says whether what is printed from now on is wanted.
pub fn listen(is_verbose: bool) {
    with(|printed| {
        if printed.is_diverted == is_verbose {
            return;
        }
        printed.collect();
        let Some(file) = printed.file.get_or_insert_with(create_file) else { return };
        divert(if is_verbose { file } else { &printed.standard_error });
        printed.is_diverted = is_verbose;
    });
}

/// Adds the lines since this was called last.
pub fn add_to(log: &mut Vec<String>) {
    with(|printed| {
        if printed.is_diverted {
            printed.collect();
        }
        log.extend(take(&mut printed.lines));
    });
}

fn with(act: impl FnOnce(&mut Printed)) {
    PRINTED.with_borrow_mut(|printed| printed.as_mut().map(act));
}

impl Printed {
    fn collect(&mut self) {
        // An error here loses some text, which must not fail the node.
        let all = self.pass_on().unwrap_or_default();
        if all.len() > BYTES_MAX {
            self.lines.push("(the start of a long output is left out)".into());
        }
        let text = String::from_utf8_lossy(&all[all.len().saturating_sub(BYTES_MAX)..]);
        self.lines.extend(text.lines().filter(|line| !line.trim().is_empty()).map(String::from));
    }

    /// Moves the content of the file to standard error, and returns it.
    fn pass_on(&mut self) -> io::Result<Vec<u8>> {
        io::stdout().flush()?;
        let mut bytes = vec![];
        if let Some(Some(file)) = &mut self.file
            && file.seek(SeekFrom::End(0))? > 0
        {
            file.rewind()?;
            file.read_to_end(&mut bytes)?;
            self.standard_error.write_all(&bytes)?;
            file.set_len(0)?;
        }
        Ok(bytes)
    }
}

fn create_file() -> Option<File> {
    let mut options = File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let path = std::env::var_os("WHITEWATER_PRINTED")?;
    options.read(true).append(true).create_new(true).open(path).ok()
}

/// Leads standard output and error to a file.
#[cfg(unix)]
fn divert(file: &File) {
    unsafe extern "C" {
        fn dup2(old: std::ffi::c_int, new: std::ffi::c_int) -> std::ffi::c_int;
    }
    for stream in [1, 2] {
        // SAFETY: the descriptor stays open, so no handle to it becomes invalid.
        unsafe { dup2(std::os::fd::AsRawFd::as_raw_fd(file), stream) };
    }
}

#[cfg(not(unix))]
fn divert(_: &File) {}
