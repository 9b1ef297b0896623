//! Whether a panic is the library's or the adapter's. If unsure, the library's.

use std::cell::RefCell;
use std::panic::{AssertUnwindSafe, PanicHookInfo, catch_unwind, take_hook};
use std::sync::Once;

use crate::stacks::Taken;
use crate::{Hello, Outcome, Output, STORAGE_ERROR, Stack, printed};

/// How the formatted messages of Rust's own checks begin.
const ACCIDENTS: [&str; 8] = [
    "index out of bounds", "range start index", "range end index", "slice index starts",
    "removal index", "RefCell already", "not implemented", "not yet implemented",
];

thread_local! {
    /// The first panic since this was cleared. Later ones may follow from it.
    pub static FIRST: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The panics of this call that are the adapter's, each with its place.
    static OWN: RefCell<Vec<(String, String)>> = const { RefCell::new(vec![]) };
    /// The adapter's own files.
    static FILES: RefCell<Vec<&'static str>> = const { RefCell::new(vec![]) };
    /// The panics of this call, each with its stack.
    static STACKS: RefCell<Vec<(String, Taken)>> = const { RefCell::new(vec![]) };
}

pub fn watch_panics(hello: &Hello) {
    FILES.set(hello.adapter_files.clone());
    set_hook();
}

pub fn set_hook() {
    static SET_UP: Once = Once::new();
    SET_UP.call_once(|| {
        let print = take_hook();
        std::panic::set_hook(Box::new(move |info| {
            // The message is not for the log.
            printed::listen(false);
            print(info);
            let text = info.payload_as_str().unwrap_or("a panic without a message");
            FIRST.with_borrow_mut(|first| *first = first.take().or_else(|| Some(text.into())));
            if let Some(place) = place_in_adapter(info, text) {
                OWN.with_borrow_mut(|own| own.push((text.into(), place)));
            }
            if let Some(place) = info.location() {
                STACKS.with_borrow_mut(|all| all.push((text.into(), Taken::here(place))));
            }
        }));
    });
}

fn place_in_adapter(info: &PanicHookInfo, text: &str) -> Option<String> {
    let place = info.location()?;
    let is_own = FILES.with_borrow(|all| all.iter().any(|it| place.file().starts_with(it)));
    // Any other formatted message may pass on an error of the library, as `unwrap` does.
    let is_plain = info.payload().is::<&str>() || ACCIDENTS.iter().any(|it| text.starts_with(it));
    (is_own && is_plain).then(|| format!("{}:{}", place.file(), place.line()))
}

/// The answer of a node whose adapter has used the kit wrongly.
pub fn mistake(why: &str) -> Output {
    Output { adapter_error: Some(why.into()), ..Output::default() }
}

/// Turns refusals and panics into answers.
pub fn guard(act: impl FnOnce() -> Outcome<Output>) -> Output {
    OWN.with_borrow_mut(Vec::clear);
    STACKS.with_borrow_mut(Vec::clear);
    let payload = match catch_unwind(AssertUnwindSafe(act)) {
        Ok(Ok(output)) => return output,
        Ok(Err(why)) => return Output { refused: Some(why.to_string()), ..Output::default() },
        Err(payload) => payload,
    };
    let fixed = payload.downcast_ref::<&str>().map(|text| text.to_string());
    let text = fixed.or_else(|| payload.downcast_ref::<String>().cloned()).unwrap_or_default();
    if text.contains(STORAGE_ERROR) {
        return Output { stopped: Some(text), ..Output::default() };
    }
    match OWN.take().into_iter().find(|(own, _)| *own == text) {
        Some((_, place)) => mistake(&format!("{text} at {place}")),
        None => {
            let stacks = stack_of(&text).into_iter().collect();
            Output { panic: Some(text), stacks, ..Output::default() }
        }
    }
}

fn stack_of(text: &str) -> Option<Stack> {
    let (_, taken) = STACKS.take().into_iter().find(|(said, _)| said == text)?;
    FILES.with_borrow(|files| taken.stack(files))
}
