//! The state of a broadcast node, without its threads and I/O.

use serde_json::{json, Value};
use std::collections::hash_map::RandomState;
use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, Hasher};
use std::time::{Duration, Instant, SystemTime};

#[derive(Default)]
pub struct Node {
    id: String,
    last_msg_id: u64,
    seen: HashSet<i64>,
    unacknowledged: HashMap<String, HashSet<i64>>,
}

impl Node {
    /// Returns the line of the reply, if there is one.
    pub fn handle(&mut self, line: &str) -> Option<String> {
        let request: Value = serde_json::from_str(line).unwrap();
        let source = request["src"].as_str().unwrap();
        let body = &request["body"];
        let kind = body["type"].as_str().unwrap();
        let mut reply = json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]});
        match kind {
            "init" => self.id = body["node_id"].as_str().unwrap().to_owned(),
            "topology" => {
                for neighbour in elements(&body["topology"][&self.id]) {
                    let neighbour = neighbour.as_str().unwrap().to_owned();
                    self.unacknowledged.insert(neighbour, self.seen.clone());
                }
            }
            "broadcast" => self.learn(source, &body["message"]),
            "read" => reply["messages"] = json!(self.seen),
            "gossip" => {
                elements(&body["messages"]).for_each(|value| self.learn(source, value));
                reply["messages"] = body["messages"].clone();
            }
            "gossip_ok" => {
                let pending = self.unacknowledged.get_mut(source)?;
                for value in elements(&body["messages"]) {
                    pending.remove(&value.as_i64().unwrap());
                }
                return None;
            }
            _ => panic!("unexpected message {line}"),
        }
        Some(self.line(source, reply))
    }

    /// Returns a line for each neighbour that has not acknowledged all values.
    pub fn gossip(&mut self) -> Vec<String> {
        let mut lines = Vec::new();
        for (neighbour, pending) in self.unacknowledged.clone() {
            if !pending.is_empty() {
                let drawn = entropy();
                eprintln!("gossip to {neighbour} {drawn}");
                let body = json!({"type": "gossip", "messages": pending, "entropy": drawn});
                lines.push(self.line(&neighbour, body));
            }
        }
        lines
    }

    pub fn value_count(&self) -> usize {
        self.seen.len()
    }

    fn learn(&mut self, source: &str, value: &Value) {
        let value = value.as_i64().unwrap();
        if self.seen.insert(value) {
            for (neighbour, pending) in &mut self.unacknowledged {
                if neighbour != source {
                    pending.insert(value);
                }
            }
        }
    }

    fn line(&mut self, dest: &str, mut body: Value) -> String {
        self.last_msg_id += 1;
        body["msg_id"] = json!(self.last_msg_id);
        format!("{}\n", json!({"src": self.id, "dest": dest, "body": body}))
    }
}

/// How long to wait for further values before sending a batch.
pub fn batch_delay() -> Duration {
    Duration::from_millis(20 + random() % 20)
}

fn elements(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// The standard library has no generator, but takes the keys of its hashers from the kernel.
fn random() -> u64 {
    RandomState::new().build_hasher().finish()
}

fn entropy() -> String {
    let on_heap = Box::new(0);
    format!(
        "wall={:?} monotonic={:?} random={} pid={} thread={:?} heap={:p} stack={:p}",
        SystemTime::now(),
        Instant::now(),
        random(),
        std::process::id(),
        std::thread::current().id(),
        on_heap,
        &on_heap
    )
}
