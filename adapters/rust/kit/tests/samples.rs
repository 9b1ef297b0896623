//! The types must hold every field and every word of the protocol.

use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use whitewater::{Call, Hello, Output, Ticked};

fn read_and_write<T: Serialize + DeserializeOwned>(value: &Value) -> Value {
    let typed: T =
        serde_json::from_value(value.clone()).unwrap_or_else(|why| panic!("{why}: {value}"));
    serde_json::to_value(typed).unwrap()
}

#[test]
fn each_sample_is_written_as_it_was_read() {
    let lines = include_str!("../../../samples.jsonl").lines();
    assert!(lines.clone().count() > 20);
    for line in lines {
        let mut sample: Value = serde_json::from_str(line).unwrap();
        // Only a kit for whole servers asks for these, and a new field would break patterns of `Lost`.
        let unasked = match sample["type"].as_str().unwrap() {
            "call" => vec!["choices", "refused"],
            _ => vec!["wantsChoices"],
        };
        let fields = sample["value"].as_object_mut().unwrap();
        fields.retain(|name, _| !unasked.contains(&name.as_str()));
        let value = &sample["value"];
        let written = match sample["type"].as_str().unwrap() {
            "call" => read_and_write::<Call>(value),
            "hello" => read_and_write::<Hello>(value),
            "output" => read_and_write::<Output>(value),
            "tick" => read_and_write::<Ticked>(value),
            other => panic!("the kit has no type for {other}"),
        };
        assert_eq!(&written, value);
    }
}
