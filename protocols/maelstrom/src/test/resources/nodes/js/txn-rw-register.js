#!/usr/bin/env node
// Read-committed transactions on registers, available during partitions. A node executes a
// transaction on its own copy, and then replicates the final writes. Lamport timestamps give the
// writes the same order on every node, in which a transaction follows all that it read.
'use strict';

const { Node } = require('./node.js');

const node = new Node();
/** For each key, its value and the [clock, node] of the transaction that wrote it. */
const registers = new Map();
let clock = 0;

function isLater([time, writer], [otherTime, otherWriter]) {
  return time > otherTime || (time === otherTime && writer > otherWriter);
}

function install({ stamp, writes }) {
  clock = Math.max(clock, stamp[0]);
  for (const [key, value] of writes) {
    const current = registers.get(key);
    if (!current || isLater(stamp, current.stamp)) registers.set(key, { value, stamp });
  }
}

/** Sends a commit again after each timeout, until the peer acknowledges it. */
function replicate(peer, commit) {
  node.rpc(peer, { type: 'replicate', ...commit }).catch(() => replicate(peer, commit));
}

node.on('txn', ({ txn }) => {
  const writes = new Map();
  const completed = txn.map(([f, key, value]) => {
    if (f === 'r') return [f, key, writes.get(key) ?? registers.get(key)?.value ?? null];
    writes.set(key, value);
    return [f, key, value];
  });
  if (writes.size > 0) {
    const commit = { stamp: [clock + 1, node.id], writes: [...writes] };
    install(commit);
    node.peers.forEach((peer) => replicate(peer, commit));
  }
  return { txn: completed };
});

node.on('replicate', install);

node.run();
