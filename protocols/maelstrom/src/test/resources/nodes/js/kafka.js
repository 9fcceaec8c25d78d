#!/usr/bin/env node
// Append-only logs with committed offsets. Each log is one value of the service lin-kv, so a
// message gets its offset and becomes visible in one step, and no poll can pass over it.
'use strict';

const { Node } = require('./node.js');

const node = new Node();

/** Replaces a value of lin-kv with `change(value)`, and resolves to the value before. */
async function update(key, absent, change) {
  for (;;) {
    const value = await node.read('lin-kv', key, absent);
    if (await node.compareAndSet('lin-kv', key, value, change(value))) return value;
  }
}

/** Resolves to an object with the result of `lookUp` for each key. */
async function forKeys(keys, lookUp) {
  return Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await lookUp(key)])));
}

node.on('send', async ({ key, msg }) => {
  const before = await update(`log ${key}`, [], (log) => [...log, msg]);
  return { offset: before.length };
});

node.on('poll', async ({ offsets }) => ({
  msgs: await forKeys(Object.keys(offsets), async (key) => {
    const log = await node.read('lin-kv', `log ${key}`, []);
    return log.map((msg, offset) => [offset, msg]).slice(offsets[key]);
  }),
}));

node.on('commit_offsets', async ({ offsets }) => {
  await forKeys(Object.keys(offsets), (key) =>
    update(`committed ${key}`, -1, (committed) => Math.max(committed, offsets[key])),
  );
});

// JSON leaves out the keys without a committed offset, whose value is undefined.
node.on('list_committed_offsets', async ({ keys }) => ({
  offsets: await forKeys(keys, (key) => node.read('lin-kv', `committed ${key}`, undefined)),
}));

node.run();
