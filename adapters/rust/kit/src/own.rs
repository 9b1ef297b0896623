//! The values that a node reports with [`crate::Node::own`]. Unlike the rest of its output, they do
//! not wait for a write.

use std::collections::BTreeMap;

use crate::OwnValue;

#[derive(Default)]
pub struct OwnValues {
    reported: BTreeMap<&'static str, String>,
    pub changed: Vec<OwnValue>,
}

impl OwnValues {
    /// Notes which have changed. A name that is left out has no value.
    pub fn take(&mut self, values: Vec<(&'static str, String)>) {
        let cleared = self.reported.keys().map(|name| (*name, String::new()));
        let now: BTreeMap<_, _> = cleared.chain(values).collect();
        for (name, value) in &now {
            if self.reported.get(name) != Some(value) {
                self.changed.push(OwnValue { name: name.to_string(), value: value.clone() });
            }
        }
        self.reported = now;
    }
}
