//! A broadcast node with a Tokio task for each message.

use broadcast::{batch_delay, Node};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{self, AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::sync::{mpsc, Mutex, Notify};
use tokio::time;

#[tokio::main(flavor = "multi_thread", worker_threads = 3)]
async fn main() -> io::Result<()> {
    let node = Arc::new(Mutex::new(Node::default()));
    let learned = Arc::new(Notify::new());
    let (output, to_print) = mpsc::unbounded_channel();
    tokio::spawn(print(to_print));
    tokio::spawn(gossip(node.clone(), learned.clone(), output.clone()));

    let mut lines = BufReader::new(io::stdin()).lines();
    while let Some(request) = lines.next_line().await? {
        let (node, learned, output) = (node.clone(), learned.clone(), output.clone());
        tokio::spawn(async move {
            let mut node = node.lock().await;
            let known = node.value_count();
            if let Some(reply) = node.handle(&request) {
                output.send(reply).unwrap();
            }
            if node.value_count() > known {
                learned.notify_one();
            }
        });
    }
    Ok(())
}

async fn print(mut lines: mpsc::UnboundedReceiver<String>) {
    let mut stdout = io::stdout();
    while let Some(line) = lines.recv().await {
        stdout.write_all(line.as_bytes()).await.unwrap();
        stdout.flush().await.unwrap();
    }
}

async fn gossip(
    node: Arc<Mutex<Node>>,
    learned: Arc<Notify>,
    output: mpsc::UnboundedSender<String>,
) {
    let mut retry = time::interval(Duration::from_millis(100));
    loop {
        tokio::select! {
            _ = retry.tick() => {}
            _ = learned.notified() => time::sleep(batch_delay()).await,
        }
        for line in node.lock().await.gossip() {
            output.send(line).unwrap();
        }
    }
}
