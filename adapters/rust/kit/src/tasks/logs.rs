//! Collects the events of `tracing`, from the level `INFO` up, for the node that is running.

use std::cell::RefCell;
use std::fmt::Debug;

use tracing::span::{Attributes, Id, Record};
use tracing::subscriber::Interest;
use tracing::{Event, Level, Metadata, Subscriber, field::Field};

thread_local! {
    /// `None` if nobody will read them.
    pub static LINES: RefCell<Option<Vec<String>>> = const { RefCell::new(None) };
}

/// If the adapter has set a subscriber of its own, that one stays.
pub fn subscribe() {
    tracing::subscriber::set_global_default(Collector).unwrap_or(());
}

struct Collector;

impl Subscriber for Collector {
    fn register_callsite(&self, site: &'static Metadata) -> Interest {
        let is_wanted = site.is_event() && *site.level() <= Level::INFO;
        if is_wanted { Interest::sometimes() } else { Interest::never() }
    }

    fn enabled(&self, _: &Metadata) -> bool {
        LINES.with_borrow(Option::is_some)
    }

    fn event(&self, event: &Event) {
        let mut line = format!("{}:", event.metadata().level());
        event.record(&mut |field: &Field, value: &dyn Debug| match field.name() {
            "message" => line += &format!(" {value:?}"),
            name => line += &format!(" {name}={value:?}"),
        });
        LINES.with_borrow_mut(|lines| lines.as_mut().map(|lines| lines.push(line)));
    }

    fn new_span(&self, _: &Attributes) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}
