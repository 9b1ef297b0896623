//! The kit for blocking storage, with a library whose commands say what to do.

mod toy;

use serde_json::{Value, json};
use whitewater::blocking::{Blocking, Host, Library};
use whitewater::*;

struct Puppet(Host, Status);

impl Library for Puppet {
    fn start(host: Host, _: Start) -> Outcome<Self> {
        Ok(Self(host, Status::default()))
    }

    fn tick(&mut self) {
        self.0.report(|out| out.log.push("tick".into()));
    }

    fn step(&mut self, _: String) -> Outcome {
        Ok(())
    }

    fn call(&mut self, call: Call) -> Outcome {
        let (Call::Propose { data, .. } | Call::Operate { name: data, .. }) = call else {
            return unsupported(&call);
        };
        let Self(host, status) = self;
        for word in data.split(' ') {
            match word {
                "term" => {
                    status.term += 1;
                    host.store(Write { term: Some(status.term), ..Write::default() });
                }
                "forgotten-vote" => status.vote = 2,
                "store" => host.store(Write { state: Some("s".into()), ..Write::default() }),
                "send" => host.send(Message { to: 1, ..Message::default() }),
                "apply" => {
                    status.commit += 1;
                    host.apply(Entry {
                        index: status.commit,
                        data: "x".into(),
                        ..Entry::default()
                    });
                }
                "no-op" => host.apply(Entry { kind: EntryKind::NoOp, ..Entry::default() }),
                "restore" => host.restore(vec![]),
                "begin" => return Err(Pending.into()),
                "check" => toy::call_back(|| host.violate("in-order", "got 3")),
                "library" => toy::fail(),
                "relay" => drop(word.parse::<u8>().unwrap().to_string()),
                "index" => status.term = [1][word.len()],
                "own" => panic!("the adapter is broken"),
                _ => return Err("no".into()),
            }
        }
        Ok(())
    }

    fn status(&self) -> Status {
        self.1
    }
}

/// The answers after `start`. A step is `written`, `tick`, a command, or `call` and an operation.
fn answers(reports: Option<Vec<Report>>, steps: &[&str]) -> Vec<Value> {
    let calls = steps.iter().map(|step| match *step {
        "written" => Call::Written { node: 0 },
        "tick" => Call::Tick { nodes: vec![0], count: 1 },
        data => match data.strip_prefix("call ") {
            Some(name) => {
                Call::Operate { node: 0, name: name.into(), value: 0, request: name.into() }
            }
            None => Call::Propose { node: 0, data: data.into() },
        },
    });
    let calls = [Call::Start(Box::default())].into_iter().chain(calls);
    let calls: String = calls.map(|call| format!("{}\n", json!(call))).collect();
    let (hello, mut lines) = (Hello { reports, ..Hello::new("", "") }, vec![]);
    serve_lines::<Blocking<Puppet>>(&hello, calls.as_bytes(), &mut lines).unwrap();
    let lines = str::from_utf8(&lines).unwrap().lines().skip(1);
    lines.map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn status(term: u64, vote: i64, commit: u64) -> Value {
    json!(Status { term, vote, commit, ..Status::default() })
}

#[test]
fn each_write_has_an_answer_and_holds_back_what_follows() {
    let messages = json!([{"kind": "other", "to": 1, "term": 0, "body": ""}]);
    let steps = ["send term forgotten-vote send store apply", "written", "written", "written"];
    let expected = [
        json!({"messages": messages, "write": {"term": 1, "vote": 0}, "status": status(1, 2, 0)}),
        json!({"messages": messages, "write": {"term": 1, "vote": 0, "state": "s"}}),
        json!({"committed": [{"index": 1, "term": 0, "data": "x"}], "status": status(1, 2, 1)}),
        json!({}),
    ];
    assert_eq!(answers(None, &steps), expected);
}

#[test]
fn calls_and_ticks_wait_for_a_write_and_run_until_the_next_one() {
    let steps = ["refuse", "store", "tick", "refuse", "store", "apply", "written", "written"];
    let failed = json!([{"call": "propose", "request": "refuse", "why": "no"}]);
    let expected = [
        json!({"refused": "no"}),
        json!({"write": {"state": "s"}}),
        json!({"ticks": 1}),
        json!({}),
        json!({}),
        json!({}),
        json!({"log": ["tick"], "failed": failed, "write": {"state": "s"}}),
        json!({"applied": ["x"]}),
    ];
    assert_eq!(answers(Some(vec![]), &steps), expected);
}

#[test]
fn without_writes_only_commands_are_reported_and_no_vote_or_commit() {
    let answers = answers(Some(vec![Report::Status]), &["apply restore no-op apply"]);
    assert_eq!(answers, [json!({"restored": [], "applied": ["x"]})]);
}

#[test]
fn a_black_box_says_that_it_reports_nothing() {
    assert_eq!(json!(Hello { reports: Some(vec![]), ..Hello::new("", "") })["reports"], json!([]));
    assert_eq!(json!(Hello::new("", "")).get("reports"), None);
}

#[test]
fn only_a_panic_that_is_surely_the_adapters_is_reported_as_that() {
    for step in ["own", "index"] {
        let error = &answers(None, &[step])[0]["adapterError"];
        assert!(error.as_str().unwrap().contains("tests/blocking.rs:"), "{error}");
    }
    for step in ["library", "relay"] {
        assert!(answers(None, &[step])[0]["panic"].is_string(), "{step}");
    }
    let late = answers(None, &["store send", "library", "written"]);
    assert_eq!(late[2]["panic"], "the library is broken");
}

#[test]
fn a_panic_has_the_frames_of_the_library() {
    let frames = &answers(None, &["library"])[0]["stacks"][0]["frames"];
    assert_eq!(frames.as_array().map(Vec::len), Some(1), "{frames}");
    assert_eq!(frames[0]["function"], "blocking::toy::fail");
    assert_eq!(frames[0]["line"], 4);
}

#[test]
fn an_operation_returns_after_its_writes_unless_it_is_pending() {
    let steps = ["call store refuse", "call forgotten-vote", "written", "call begin"];
    let returned =
        json!([{"request": "store refuse", "error": "no"}, {"request": "forgotten-vote"}]);
    let expected =
        [json!({"write": {"state": "s"}}), json!({}), json!({"returned": returned}), json!({})];
    assert_eq!(answers(Some(vec![]), &steps), expected);
}

#[test]
fn a_violation_has_the_frames_of_the_adapter_and_the_library() {
    let answer: Output = serde_json::from_value(answers(None, &["check"]).remove(0)).unwrap();
    let Violation { rule, message, frames } = &answer.violations[0];
    assert_eq!((rule.as_str(), message.as_str()), ("in-order", "got 3"));
    assert!(frames[0].file.ends_with("blocking.rs"), "{frames:?}");
    assert_eq!(frames[1].function, "blocking::toy::call_back");
}
