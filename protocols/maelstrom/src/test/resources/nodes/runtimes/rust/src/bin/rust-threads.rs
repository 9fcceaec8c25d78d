//! A broadcast node with a reader, a writer, workers and a gossip thread.

use broadcast::{batch_delay, Node};
use std::io;
use std::sync::{mpsc, Arc, Condvar, Mutex};
use std::thread;
use std::time::Duration;

const WORKERS: usize = 3;
const RETRY: Duration = Duration::from_millis(100);

fn main() {
    let shared = Arc::new((Mutex::new(Node::default()), Condvar::new()));

    let (output, to_print) = mpsc::channel::<String>();
    thread::spawn(move || to_print.iter().for_each(|line| print!("{line}")));

    let (input, requests) = mpsc::channel::<String>();
    let requests = Arc::new(Mutex::new(requests));
    for _ in 0..WORKERS {
        let (shared, requests, output) = (shared.clone(), requests.clone(), output.clone());
        thread::spawn(move || loop {
            let request = match requests.lock().unwrap().recv() {
                Ok(request) => request,
                Err(_) => return,
            };
            let (node, changed) = &*shared;
            let reply = node.lock().unwrap().handle(&request);
            changed.notify_one();
            if let Some(reply) = reply {
                output.send(reply).unwrap();
            }
        });
    }

    thread::spawn(move || loop {
        let (node, changed) = &*shared;
        let mut guard = node.lock().unwrap();
        for line in guard.gossip() {
            output.send(line).unwrap();
        }
        let known = guard.value_count();
        drop(changed.wait_timeout_while(guard, RETRY, |node| node.value_count() == known));
        thread::sleep(batch_delay());
    });

    for line in io::stdin().lines() {
        input.send(line.unwrap()).unwrap();
    }
}
