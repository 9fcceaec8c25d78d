#!/usr/bin/env node
// Strictly serializable transactions on lists. The whole database is one value of the service
// lin-kv, and a transaction commits by replacing the value that it read.
'use strict';

const { Code, Node, RpcError } = require('./node.js');

const node = new Node();

node.on('txn', async ({ txn }) => {
  const before = await node.read('lin-kv', 'database', {});
  const lists = { ...before };
  const completed = txn.map(([f, key, element]) => {
    if (f === 'r') return [f, key, lists[key] ?? null];
    lists[key] = [...(lists[key] ?? []), element];
    return [f, key, element];
  });
  const isReadOnly = txn.every(([f]) => f === 'r');
  if (!isReadOnly && !(await node.compareAndSet('lin-kv', 'database', before, lists))) {
    throw new RpcError(Code.TXN_CONFLICT, 'another transaction committed first');
  }
  return { txn: completed };
});

node.run();
