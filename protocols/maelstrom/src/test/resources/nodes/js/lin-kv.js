#!/usr/bin/env node
// A linearizable key-value store. Each key has one owner, to which the other nodes forward its
// requests, so a key is unavailable to the nodes that cannot reach its owner.
'use strict';

const { Code, Node, RpcError } = require('./node.js');

const node = new Node();
const values = new Map();

function valueOf(key) {
  if (!values.has(key)) throw new RpcError(Code.KEY_DOES_NOT_EXIST, `key ${key} does not exist`);
  return values.get(key);
}

function onOwner(type, handler) {
  node.on(type, async (request) => {
    const owner = node.nodeIds[request.key % node.nodeIds.length];
    if (owner === node.id) return handler(request);
    const { value } = await node.rpc(owner, request, 500);
    return { value };
  });
}

onOwner('read', ({ key }) => ({ value: valueOf(key) }));

onOwner('write', ({ key, value }) => {
  values.set(key, value);
});

onOwner('cas', ({ key, from, to }) => {
  const value = valueOf(key);
  if (value !== from) throw new RpcError(Code.PRECONDITION_FAILED, `expected ${from}, had ${value}`);
  values.set(key, to);
});

node.run();
