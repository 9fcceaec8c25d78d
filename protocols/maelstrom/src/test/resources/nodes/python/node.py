"""A small library for Maelstrom nodes, which exchange JSON lines on stdin and stdout.

    node = Node()

    @node.on("echo")
    def echo(request):
        return {"echo": request["echo"]}

    node.run()

Each request is handled in a thread of its own, so a handler may block in `rpc`, and needs a lock
for the state that it shares.
"""

import itertools
import json
import queue
import sys
import threading
import time
import traceback

TIMEOUT = 0
NOT_SUPPORTED = 10
TEMPORARILY_UNAVAILABLE = 11
CRASH = 13
ABORT = 14
KEY_DOES_NOT_EXIST = 20
PRECONDITION_FAILED = 22
TXN_CONFLICT = 30


class RpcError(Exception):
    """An error reply. `rpc` raises it, and a handler raises it to reply with it."""

    def __init__(self, code, text=""):
        super().__init__(f"error {code}: {text}")
        self.code = code
        self.text = text


class Request(dict):
    """The body of a message, with its sender in `src`."""

    def __init__(self, message):
        super().__init__(message["body"])
        self.src = message["src"]


class Node:
    """One node. Its `id`, all `node_ids` and its `peers` are known from `init` on."""

    def __init__(self):
        self.id = None
        self.node_ids = []
        self.peers = []
        self._handlers = {}
        self._tasks = []
        self._replies = {}
        self._msg_ids = itertools.count(1)
        self._output = threading.Lock()

    def on(self, message_type):
        """Registers a handler. It returns the fields of its `_ok` reply, or None for no reply."""

        def register(handler):
            self._handlers[message_type] = handler
            return handler

        return register

    def every(self, seconds):
        """Registers a task that runs repeatedly after `init`, with this pause before each run."""

        def register(task):
            self._tasks.append((seconds, task))
            return task

        return register

    def log(self, text):
        sys.stderr.write(f"{text}\n")

    def send(self, dest, body):
        """Sends a message and expects no reply."""
        line = json.dumps({"src": self.id, "dest": dest, "body": body}) + "\n"
        with self._output:
            sys.stdout.write(line)
            sys.stdout.flush()

    def reply(self, request, body):
        self.send(request.src, {**body, "in_reply_to": request["msg_id"]})

    def rpc(self, dest, body, timeout=1.0):
        """Returns the body of the reply. Raises RpcError for an error, and after the timeout."""
        msg_id = next(self._msg_ids)
        replies = self._replies[msg_id] = queue.SimpleQueue()
        self.send(dest, {**body, "msg_id": msg_id})
        try:
            reply = replies.get(timeout=timeout)
        except queue.Empty:
            raise RpcError(TIMEOUT, f"{dest} did not reply to {body['type']}") from None
        finally:
            del self._replies[msg_id]
        if reply["type"] == "error":
            raise RpcError(reply["code"], reply.get("text", ""))
        return reply

    def spawn(self, function, *args):
        """Calls a function in a new thread."""
        threading.Thread(target=function, args=args, daemon=True).start()

    def run(self):
        """Handles messages until stdin is closed."""
        for line in sys.stdin:
            body = Request(json.loads(line))
            if "in_reply_to" in body:
                # A reply that arrives after its timeout has no queue.
                replies = self._replies.get(body["in_reply_to"])
                if replies is not None:
                    replies.put(body)
            elif body["type"] == "init":
                self._init(body)
            else:
                self.spawn(self._handle, body)

    def _init(self, request):
        self.id = request["node_id"]
        self.node_ids = request["node_ids"]
        self.peers = [other for other in self.node_ids if other != self.id]
        self.reply(request, {"type": "init_ok"})
        for seconds, task in self._tasks:
            self.spawn(self._repeat, seconds, task)

    def _handle(self, request):
        try:
            if request["type"] not in self._handlers:
                raise RpcError(NOT_SUPPORTED, f"no handler for {request['type']}")
            fields = self._handlers[request["type"]](request)
            reply = None if fields is None else {"type": request["type"] + "_ok", **fields}
        except RpcError as error:
            reply = {"type": "error", "code": error.code, "text": error.text}
        except Exception as error:
            self.log(traceback.format_exc())
            reply = {"type": "error", "code": CRASH, "text": repr(error)}
        if reply is not None and "msg_id" in request:
            self.reply(request, reply)

    def _repeat(self, seconds, task):
        while True:
            time.sleep(seconds)
            try:
                task()
            except RpcError as error:
                self.log(f"{task.__name__}: {error}")


class KeyValueStore:
    """A client of the service `lin-kv`, `seq-kv` or `lww-kv`."""

    def __init__(self, node, service):
        self._node = node
        self._service = service

    def read(self, key):
        """Returns the key's value. Raises RpcError if the key does not exist."""
        return self._node.rpc(self._service, {"type": "read", "key": key})["value"]

    def get(self, key, default=None):
        """Returns the key's value, or the default if the key does not exist."""
        try:
            return self.read(key)
        except RpcError as error:
            if error.code != KEY_DOES_NOT_EXIST:
                raise
            return default

    def write(self, key, value):
        self._node.rpc(self._service, {"type": "write", "key": key, "value": value})

    def cas(self, key, expected, value, create=False):
        """Returns whether the key had the expected value, or was created, and now has the new."""
        body = {"type": "cas", "key": key, "from": expected, "to": value}
        try:
            self._node.rpc(self._service, {**body, "create_if_not_exists": create})
            return True
        except RpcError as error:
            if error.code != PRECONDITION_FAILED:
                raise
            return False
