// A small library for Maelstrom nodes: handlers by message type, replies, and RPC with a timeout.
'use strict';

const readline = require('node:readline');

/** The error codes of Maelstrom's protocol that the nodes use. */
const Code = Object.freeze({
  TIMEOUT: 0,
  NOT_SUPPORTED: 10,
  TEMPORARILY_UNAVAILABLE: 11,
  CRASH: 13,
  KEY_DOES_NOT_EXIST: 20,
  PRECONDITION_FAILED: 22,
  TXN_CONFLICT: 30,
});

/** An error reply. A handler throws it to send one, and `rpc` throws it on receiving one. */
class RpcError extends Error {
  constructor(code, text) {
    super(text);
    this.code = code;
  }
}

class Node {
  id = null;
  nodeIds = [];
  #handlers = new Map();
  #pending = new Map();
  #lastMessageId = 0;

  constructor() {
    this.on('init', (body) => {
      this.id = body.node_id;
      this.nodeIds = body.node_ids;
    });
  }

  /** The other nodes of the cluster. */
  get peers() {
    return this.nodeIds.filter((id) => id !== this.id);
  }

  /**
   * Handles a type of message with `handler(body, sender)`, which may be async. If the message has
   * a `msg_id`, the reply has the type `<type>_ok` and the fields that the handler returns.
   */
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  send(dest, body) {
    process.stdout.write(`${JSON.stringify({ src: this.id, dest, body })}\n`);
  }

  /** Sends a request, and resolves to the body of its reply. */
  rpc(dest, body, timeoutMillis = 1000) {
    const id = ++this.#lastMessageId;
    return new Promise((resolve, reject) => {
      const finish = (reply) => {
        clearTimeout(timer);
        this.#pending.delete(id);
        if (reply.type === 'error') {
          reject(new RpcError(reply.code, reply.text));
        } else {
          resolve(reply);
        }
      };
      const timeout = { type: 'error', code: Code.TIMEOUT, text: `no reply from ${dest}` };
      const timer = setTimeout(finish, timeoutMillis, timeout);
      this.#pending.set(id, finish);
      this.send(dest, { ...body, msg_id: id });
    });
  }

  /** Reads a key of one of Maelstrom's key-value services; a missing key has the value `absent`. */
  async read(service, key, absent) {
    try {
      return (await this.rpc(service, { type: 'read', key })).value;
    } catch (error) {
      if (error.code === Code.KEY_DOES_NOT_EXIST) return absent;
      throw error;
    }
  }

  /** Replaces the value of a service's key, or creates the key; false if it had another value. */
  async compareAndSet(service, key, from, to) {
    try {
      await this.rpc(service, { type: 'cas', key, from, to, create_if_not_exists: true });
      return true;
    } catch (error) {
      if (error.code === Code.PRECONDITION_FAILED) return false;
      throw error;
    }
  }

  /** Handles the messages on standard input until it ends. */
  run() {
    readline.createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, body } = JSON.parse(line);
      if (body.in_reply_to === undefined) {
        this.#handle(src, body);
      } else {
        this.#pending.get(body.in_reply_to)?.(body);
      }
    });
  }

  async #handle(src, body) {
    let reply;
    try {
      const handler = this.#handlers.get(body.type);
      if (!handler) throw new RpcError(Code.NOT_SUPPORTED, `no handler for ${body.type}`);
      reply = { ...(await handler(body, src)), type: `${body.type}_ok` };
    } catch (error) {
      if (!(error instanceof RpcError)) console.error(error);
      const code = error instanceof RpcError ? error.code : Code.CRASH;
      reply = { type: 'error', code, text: error.message };
    }
    if (body.msg_id !== undefined) this.send(src, { ...reply, in_reply_to: body.msg_id });
  }
}

module.exports = { Code, Node, RpcError };
