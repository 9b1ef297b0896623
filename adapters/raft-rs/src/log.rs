//! Collects what raft-rs logs for one node.

use std::fmt::Arguments;
use std::sync::{Arc, Mutex};

use slog::{Drain, KV, Key, Level, Logger, Never, OwnedKVList, Record, Serializer};

#[derive(Clone, Default)]
pub struct Lines(Arc<Mutex<Vec<String>>>);

impl Lines {
    pub fn logger(&self, is_wanted: bool) -> Logger {
        if is_wanted {
            Logger::root(self.clone(), slog::o!())
        } else {
            Logger::root(slog::Discard, slog::o!())
        }
    }

    pub fn take(&self) -> Vec<String> {
        std::mem::take(&mut self.0.lock().expect("logging does not panic"))
    }
}

impl Drain for Lines {
    type Ok = ();
    type Err = Never;

    fn log(&self, record: &Record, _: &OwnedKVList) -> Result<(), Never> {
        if record.level().is_at_least(Level::Info) {
            let mut line = Line(format!("{}: {}", record.level().as_str(), record.msg()));
            record.kv().serialize(record, &mut line).expect("a line takes any value");
            self.0.lock().expect("logging does not panic").push(line.0);
        }
        Ok(())
    }
}

struct Line(String);

impl Serializer for Line {
    fn emit_arguments(&mut self, key: Key, value: &Arguments) -> slog::Result {
        self.0 += &format!(", {key}: {value}");
        Ok(())
    }
}
