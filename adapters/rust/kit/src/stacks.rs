//! Where the library was when it panicked, or broke a rule of its adapter. Only debug information
//! (`debug = "limited"`) names a function that was inlined. Without it there is no stack, instead
//! of one that depends on the build.

use std::backtrace::Backtrace;
use std::panic::Location;

use crate::{Frame, Occasion, Stack};

const FRAMES_MAX: usize = 12;
/// Parts of the paths of Rust itself, tokio and the kit.
const NEUTRAL: [&str; 4] = ["/rustc/", "/rustlib/", "/tokio-", "/kit/src/"];

/// A stack that is cheap to take. It gets its names only if the panic is reported.
pub struct Taken {
    trace: Backtrace,
    file: String,
    line: u32,
}

impl Taken {
    pub fn here(place: &Location) -> Self {
        Self { trace: Backtrace::force_capture(), file: place.file().into(), line: place.line() }
    }

    /// `None` if no frame is the library's.
    pub fn stack(&self, adapter_files: &[&str]) -> Option<Stack> {
        let frames = self.frames(adapter_files);
        (!frames.is_empty()).then_some(Stack { at: Occasion::Panic, frames })
    }

    /// The innermost frames, without those in these files.
    pub fn frames(&self, adapter_files: &[&str]) -> Vec<Frame> {
        let is_of_library = |frame: &Frame| {
            let file = frame.file.replace('\\', "/");
            let mut others = NEUTRAL.iter().chain(adapter_files);
            // Below `main`, there are frames of the C library.
            file.ends_with(".rs") && !others.any(|it| file.contains(&it.replace('\\', "/")))
        };
        let all = frames_in(&self.trace.to_string());
        // Frames above the place of the panic are those of helpers with `#[track_caller]`.
        let is_in_file = |frame: &Frame| frame.file.ends_with(&self.file);
        let exact = all.iter().position(|frame| is_in_file(frame) && frame.line == self.line);
        let first = exact.or_else(|| all.iter().position(is_in_file)).unwrap_or(all.len());
        all.into_iter().skip(first).filter(is_of_library).take(FRAMES_MAX).collect()
    }
}

/// A backtrace has its frames only as text: `12: function`, and below it `at file:line:column`.
fn frames_in(text: &str) -> Vec<Frame> {
    let lines: Vec<_> = text.lines().map(str::trim).collect();
    let frame_in = |pair: &[&str]| {
        let mut place = pair[1].strip_prefix("at ")?.rsplitn(3, ':').skip(1);
        let (line, file) = (place.next()?.parse().ok()?, place.next()?);
        // A path below the current folder is printed as a relative one.
        let file = std::path::absolute(file).ok()?.to_string_lossy().into_owned();
        let name = pair[0].trim_start_matches(|c: char| c.is_ascii_digit() || c == ':');
        Some(Frame { function: plain_name(name.trim()), file, line })
    };
    lines.windows(2).filter_map(frame_in).collect()
}

/// Without closures and type arguments: `<a::B<T> as C>::d::{{closure}}` is `a::B::d`.
fn plain_name(name: &str) -> String {
    let mut depth = -i32::from(name.starts_with('<'));
    let mut plain = String::new();
    for letter in name.replace("->", "").chars() {
        match letter {
            '<' => depth += 1,
            '>' => depth = (depth - 1).max(0),
            _ if depth == 0 => plain.push(letter),
            _ => {}
        }
    }
    if let (Some(from), Some(method)) = (plain.find(" as "), name.rsplit_once(">::")) {
        plain = format!("{}::{}", &plain[..from], method.1);
    }
    let parts = plain.split("::").filter(|part| !part.is_empty() && !part.starts_with('{'));
    parts.collect::<Vec<_>>().join("::")
}
