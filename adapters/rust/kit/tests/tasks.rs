//! The kit for tokio, with a library whose commands say what to do.
#![cfg(feature = "tokio")]

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};
use whitewater::tasks::{Host, Library, Tasks, random};
use whitewater::*;

struct Puppet(Host);

impl Puppet {
    fn say(&self, text: impl ToString) {
        self.0.report(|out| out.log.push(text.to_string()));
    }

    fn write(&self, state: &str) -> impl Future<Output = ()> + use<> {
        self.0.write(Write { state: Some(state.into()), ..Write::default() }, Status::default())
    }
}

impl Library for Puppet {
    async fn start(host: Host, _: Start) -> Outcome<Self> {
        Ok(Self(host))
    }

    async fn call(&self, call: Call) -> Outcome {
        if let Call::Shutdown { .. } = call {
            self.write("last").await;
            return Ok(());
        }
        if let Call::Operate { value, .. } = call {
            self.write("operation").await;
            self.0.violate("in-order", format!("got {value}"));
            return Err("too late".into());
        }
        let Call::Propose { data, .. } = call else { return unsupported(&call) };
        match data.as_str() {
            "sleep" => {
                let begin = Instant::now();
                sleep(Duration::from_millis(250)).await;
                self.say(begin.elapsed().as_millis());
            }
            "write twice" => {
                let (first, second) = (self.write("first"), self.write("second"));
                first.await;
                self.say("first");
                second.await;
                self.say("second");
            }
            "write at once" => {
                self.0.store_sync(Write { state: Some("s".into()), ..Write::default() });
                self.0.apply(Entry { data: "x".into(), ..Entry::default() });
            }
            "ask" => {
                let request = Message { to: 1, body: "a b".into(), ..Message::default() };
                self.say(self.0.request(request).await?);
            }
            "tell" => self.0.send(Message { to: 1, body: "c".into(), ..Message::default() }),
            "apply" => {
                for index in 1..=3 {
                    self.0.may_apply(index).await;
                    self.say(index);
                }
            }
            "store" => self.0.access(Access::Write)?,
            "store or panic" => self.0.access(Access::Write).unwrap(),
            "vote" => {
                let status = Status { term: 7, vote: 1, ..Status::default() };
                self.0.may_write(status).await?;
                self.0.try_write(Write { term: Some(7), ..Write::default() }, status).await?;
            }
            "save" => self.0.access(Access::Save)?,
            "draw" => self.say(random()),
            "log" => tracing::warn!(term = 3, "elected"),
            "panic" => drop(tokio::spawn(async { panic!("in a task") })),
            "spin" => loop {
                tokio::task::yield_now().await;
            },
            _ => return Err("no".into()),
        }
        Ok(())
    }

    async fn serve(&self, body: String) -> Option<Message> {
        Some(Message { body: body.to_uppercase(), ..Message::default() })
    }

    fn status(&self) -> Status {
        Status::default()
    }
}

fn start(id: u64, seed: u64) -> Tasks<Puppet> {
    let options = Options { election_timeout_ticks_min: 10, ..Options::default() };
    Tasks::start(Start { id, seed, options, verbose: true, ..Start::default() }).unwrap()
}

fn propose(node: &mut Tasks<Puppet>, data: &str) -> Output {
    node.call(Call::Propose { node: 0, data: data.into() }).unwrap();
    node.output()
}

fn step(node: &mut Tasks<Puppet>, message: &Message) -> Output {
    node.step(message.body.clone()).unwrap();
    node.output()
}

/// The answer to a proposal as a line, from a node that is not verbose.
fn answer_to(data: &str) -> Value {
    answer_after(Call::Written { node: 0 }, data)
}

fn answer_after(call: Call, data: &str) -> Value {
    let calls = [Call::Start(Box::default()), call, Call::Propose { node: 0, data: data.into() }];
    let calls = calls.map(|call| format!("{}\n", json!(call))).concat();
    let mut answers = vec![];
    // The puppet stands for the library.
    let hello = Hello { adapter_files: vec![], ..Hello::new("", "") };
    serve_lines::<Tasks<Puppet>>(&hello, calls.as_bytes(), &mut answers).unwrap();
    serde_json::from_str(str::from_utf8(&answers).unwrap().lines().nth(2).unwrap()).unwrap()
}

#[test]
fn a_timer_fires_at_its_own_time_within_a_tick() {
    let mut node = start(0, 1);
    propose(&mut node, "sleep");
    let logs = [(); 3].map(|()| {
        node.tick();
        node.output().log.concat()
    });
    assert_eq!(logs, ["", "", "250"]);
}

#[test]
fn each_write_has_an_answer_of_its_own_and_blocks_until_it_is_durable() {
    let mut node = start(0, 1);
    node.written();
    let mut outputs = vec![propose(&mut node, "write twice")];
    for _ in 0..2 {
        node.written();
        outputs.push(node.output());
    }
    let seen = outputs.into_iter().map(|out| (out.write.and_then(|it| it.state), out.log.concat()));
    let expected = [(Some("first"), ""), (Some("second"), "first"), (None, "second")];
    assert!(seen.eq(expected.map(|(state, log)| (state.map(String::from), log.to_string()))));
}

/// The answers of a black box after `start`. A step is `written` or a command.
fn black_box_answers(steps: &[&str]) -> Value {
    let calls = steps.iter().map(|step| match *step {
        "written" => Call::Written { node: 0 },
        data => Call::Propose { node: 0, data: data.into() },
    });
    let calls = [Call::Start(Box::default())].into_iter().chain(calls);
    let calls: String = calls.map(|call| format!("{}\n", json!(call))).collect();
    let hello = Hello { reports: Some(vec![]), ..Hello::new("", "") };
    let mut lines = vec![];
    serve_lines::<Tasks<Puppet>>(&hello, calls.as_bytes(), &mut lines).unwrap();
    let lines = str::from_utf8(&lines).unwrap().lines().skip(1);
    lines.map(|line| serde_json::from_str::<Value>(line).unwrap()).collect()
}

#[test]
fn a_synchronous_write_pauses_the_whole_node() {
    let failed = json!([{"call": "propose", "request": "other", "why": "no"}]);
    assert_eq!(
        black_box_answers(&["write at once", "other", "written"]),
        json!([{"write": {"state": "s"}}, {}, {"applied": ["x"], "failed": failed}])
    );
    let mixed = black_box_answers(&["write at once", "written", "write twice"]);
    assert!(mixed[2]["adapterError"].as_str().unwrap().contains("two ways to write"));
}

#[test]
fn a_panic_in_a_task_of_the_adapter_has_its_place() {
    let answers = black_box_answers(&["panic"]);
    assert!(answers[0]["adapterError"].as_str().unwrap().contains("tests/tasks.rs:"));
}

#[test]
fn a_request_is_served_once_and_answered_only_to_the_start_that_sent_it() {
    let (mut caller, mut restarted, mut peer) = (start(4, 1), start(4, 2), start(1, 3));
    let request = propose(&mut caller, "ask").messages.remove(0);
    propose(&mut restarted, "ask");
    let response = step(&mut peer, &request).messages.remove(0);
    assert_eq!(response.to, 4);
    assert!(step(&mut peer, &request).messages.is_empty());
    assert!(step(&mut restarted, &response).log.is_empty());
    assert_eq!(step(&mut caller, &response).log, ["A B"]);
}

#[test]
fn each_message_without_a_response_is_served() {
    let (mut sender, mut peer) = (start(0, 1), start(1, 2));
    for _ in 0..2 {
        let message = propose(&mut sender, "tell").messages.remove(0);
        assert!(step(&mut peer, &message).messages[0].body.ends_with(" C"));
    }
}

#[test]
fn an_error_is_a_refusal_at_once_and_a_failure_later() {
    assert_eq!(answer_to("anything else"), json!({"refused": "no"}));
    let mut node = start(0, 1);
    let body = propose(&mut node, "ask").messages.remove(0).body;
    node.call(Call::Lost { node: 0, body }).unwrap();
    let why = "connection lost".into();
    let failed = Failed { call: FailedCall::Propose, request: "ask".into(), why };
    assert_eq!(node.output().failed, [failed]);
}

#[test]
fn a_report_ends_only_the_requests_to_that_peer() {
    let mut node = start(0, 1);
    propose(&mut node, "ask");
    let failures = [2, 1].map(|to| {
        node.call(Call::Unreachable { node: 0, to }).unwrap();
        node.output().failed.len()
    });
    assert_eq!(failures, [0, 1]);
}

#[test]
fn entries_beyond_the_limit_wait_until_it_rises() {
    let mut node = start(0, 1);
    node.call(Call::Apply { node: 0, limit: 1 }).unwrap();
    assert_eq!(propose(&mut node, "apply").log, ["1"]);
    let logs = [0, 2, -1].map(|limit| {
        node.call(Call::Apply { node: 0, limit }).unwrap();
        node.output().log.concat()
    });
    assert_eq!(logs, ["", "2", "3"]);
}

#[test]
fn only_the_next_access_of_a_kind_fails_and_a_panic_about_it_stops_the_node() {
    let fail = |access| Call::FailStorage { node: 0, access, when: None };
    let mut node = start(0, 1);
    node.call(fail(Access::Write)).unwrap();
    let outcomes = [(); 2].map(|()| node.call(Call::Propose { node: 0, data: "store".into() }));
    assert_eq!(outcomes.map(|outcome| outcome.is_ok()), [false, true]);
    assert_eq!(answer_after(fail(Access::Read), "store"), json!({}));
    assert_eq!(answer_after(fail(Access::Load), "save"), json!({}));
    assert!(answer_after(fail(Access::Save), "save")["refused"].is_string());
    assert!(answer_after(fail(Access::Write), "store or panic")["stopped"].is_string());
    assert!(answer_after(fail(Access::Write), "panic")["panic"].is_string());
}

#[test]
fn a_late_error_comes_when_the_disk_has_answered() {
    for (when, term) in [(When::Late, 0), (When::Stored, 7)] {
        let mut node = start(0, 1);
        node.call(Call::FailStorage { node: 0, access: Access::Write, when: Some(when) }).unwrap();
        let outputs = [(); 2].map(|()| {
            let begun = propose(&mut node, "vote");
            node.written();
            (begun.write.unwrap().term, begun.failed.len(), node.output().failed.len())
        });
        assert_eq!(outputs, [(Some(term), 0, 1), (Some(7), 0, 0)]);
    }
}

#[test]
fn a_shutdown_that_has_returned_is_reported_whenever_its_open_calls_change() {
    let mut node = start(0, 1);
    let body = propose(&mut node, "ask").messages.remove(0).body;
    node.call(Call::Shutdown { node: 0 }).unwrap();
    assert_eq!(node.output().shut_down, None);
    node.written();
    assert_eq!(node.output().shut_down, Some(ShutDown { open: 1 }));
    assert_eq!(propose(&mut node, "draw").shut_down, None);
    node.call(Call::Lost { node: 0, body }).unwrap();
    assert_eq!(node.output().shut_down, Some(ShutDown { open: 0 }));
}

#[test]
fn an_operation_returns_when_its_task_does() {
    let mut node = start(0, 1);
    let call = Call::Operate { node: 0, name: "flush".into(), value: 3, request: "7".into() };
    assert!(node.call(call).unwrap_err().is::<Pending>());
    assert_eq!(node.output().returned, []);
    node.written();
    let Output { returned, violations, .. } = node.output();
    assert_eq!(returned, [Returned { request: "7".into(), error: Some("too late".into()) }]);
    assert_eq!(violations[0].message, "got 3");
}

#[test]
fn random_numbers_follow_from_the_seed_whatever_other_nodes_draw() {
    let mut nodes = [start(0, 1), start(0, 2), start(0, 1)];
    let [first, second] = [(); 2].map(|()| nodes.each_mut().map(|node| propose(node, "draw").log));
    assert_eq!((&first[0], &second[0]), (&first[2], &second[2]));
    assert_ne!(first[0], first[1]);
    assert_ne!(first[0], second[0]);
}

#[test]
fn only_a_verbose_node_logs() {
    assert_eq!(propose(&mut start(0, 1), "log").log, ["WARN: elected term=3"]);
    assert_eq!(answer_to("log"), json!({}));
}

#[test]
fn a_task_that_panics_or_never_waits_ends_its_node() {
    assert_eq!(answer_to("panic")["panic"], "in a task");
    let panic = "tasks keep running without waiting for anything";
    assert_eq!(answer_to("spin")["panic"], panic);
}

#[test]
fn a_line_that_is_no_call_is_named() {
    let line = &b"{\"call\":\"evict\"}\n"[..];
    let error = serve_lines::<Tasks<Puppet>>(&Hello::new("", ""), line, vec![]).unwrap_err();
    assert!(error.to_string().ends_with("{\"call\":\"evict\"}"));
}
