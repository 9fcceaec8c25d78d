#!/usr/bin/env python3
"""A broadcast node with a thread for each message."""

import json
import os
import random
import sys
import threading
import time

lock = threading.Lock()
learned = threading.Event()
node_id = None
last_msg_id = 0
# Values are kept as JSON text, because the order of a set of strings differs between processes.
seen = set()
unacknowledged = {}


def entropy():
    return (
        f"wall={time.time_ns()} monotonic={time.monotonic_ns()} cpu={time.process_time_ns()}"
        f" random={random.getrandbits(32)} secure={os.urandom(4).hex()} hash={hash('gossip')}"
        f" pid={os.getpid()} thread={threading.get_native_id()} address={id(object())}"
    )


def send(dest, **body):
    global last_msg_id
    last_msg_id += 1
    message = {"src": node_id, "dest": dest, "body": {**body, "msg_id": last_msg_id}}
    print(json.dumps(message), flush=True)


def learn(source, values):
    for value in set(map(json.dumps, values)) - seen:
        seen.add(value)
        for neighbour, pending in unacknowledged.items():
            if neighbour != source:
                pending.add(value)
        learned.set()


def handle(source, body):
    global node_id
    kind = body["type"]
    reply = {}
    with lock:
        if kind == "init":
            node_id = body["node_id"]
        elif kind == "topology":
            for neighbour in body["topology"].get(node_id, []):
                unacknowledged[neighbour] = set(seen)
        elif kind == "broadcast":
            learn(source, [body["message"]])
        elif kind == "read":
            reply["messages"] = list(map(json.loads, seen))
        elif kind == "gossip":
            learn(source, body["messages"])
            reply["messages"] = body["messages"]
        elif kind == "gossip_ok":
            unacknowledged[source].difference_update(map(json.dumps, body["messages"]))
            return
        send(source, type=kind + "_ok", in_reply_to=body["msg_id"], **reply)


def gossip_forever():
    while True:
        if learned.wait(timeout=0.1):
            # Values that arrive meanwhile join the batch.
            time.sleep(random.uniform(0.02, 0.04))
        with lock:
            learned.clear()
            for neighbour, pending in unacknowledged.items():
                if pending:
                    drawn = entropy()
                    print("gossip to", neighbour, drawn, file=sys.stderr)
                    values = list(map(json.loads, pending))
                    send(neighbour, type="gossip", messages=values, entropy=drawn)


threading.Thread(target=gossip_forever, daemon=True).start()
for line in sys.stdin:
    request = json.loads(line)
    threading.Thread(target=handle, args=(request["src"], request["body"])).start()
