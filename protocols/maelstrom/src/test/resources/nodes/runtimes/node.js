#!/usr/bin/env node
// A broadcast node on the event loop.
"use strict";

const crypto = require("node:crypto");
const readline = require("node:readline");
const { promisify } = require("node:util");

// Runs in libuv's thread pool.
const randomBytes = promisify(crypto.randomBytes);

let nodeId;
let lastMsgId = 0;
let batchTimer;
const seen = new Set();
const unacknowledged = new Map();

async function entropy() {
  const secure = (await randomBytes(4)).toString("hex");
  return (
    `wall=${Date.now()} monotonic=${process.hrtime.bigint()} uptime=${performance.now()}` +
    ` cpu=${process.cpuUsage().user} random=${Math.random()} secure=${secure} pid=${process.pid}`
  );
}

function send(dest, body) {
  console.log(JSON.stringify({ src: nodeId, dest, body: { ...body, msg_id: ++lastMsgId } }));
}

function learn(source, values) {
  for (const value of values.filter((value) => !seen.has(value))) {
    seen.add(value);
    for (const [neighbour, pending] of unacknowledged) {
      if (neighbour !== source) pending.add(value);
    }
    // Values that arrive meanwhile join the batch.
    batchTimer ??= setTimeout(gossip, 20 + Math.random() * 20);
  }
}

function gossip() {
  clearTimeout(batchTimer);
  batchTimer = undefined;
  unacknowledged.forEach(async (pending, neighbour) => {
    if (pending.size === 0) return;
    const drawn = await entropy();
    console.error("gossip to", neighbour, drawn);
    send(neighbour, { type: "gossip", messages: [...pending], entropy: drawn });
  });
}

function handle({ src, body }) {
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  switch (body.type) {
    case "init":
      nodeId = body.node_id;
      break;
    case "topology":
      for (const neighbour of body.topology[nodeId] ?? []) {
        unacknowledged.set(neighbour, new Set(seen));
      }
      break;
    case "broadcast":
      learn(src, [body.message]);
      break;
    case "read":
      reply.messages = [...seen];
      break;
    case "gossip":
      learn(src, body.messages);
      reply.messages = body.messages;
      break;
    case "gossip_ok":
      for (const value of body.messages) unacknowledged.get(src).delete(value);
      return;
  }
  send(src, reply);
}

setInterval(gossip, 100).unref();
readline.createInterface({ input: process.stdin }).on("line", (line) => handle(JSON.parse(line)));
