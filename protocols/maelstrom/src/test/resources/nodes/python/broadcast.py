#!/usr/bin/env python3
"""The workload broadcast: a node sends each neighbor batches of what it has not acknowledged."""

import threading

from node import Node

node = Node()
lock = threading.Lock()
messages = set()
unacknowledged = {}  # by neighbor


def learn(batch, source):
    with lock:
        new = set(batch) - messages
        messages.update(new)
        for neighbor, pending in unacknowledged.items():
            if neighbor != source:
                pending.update(new)


@node.on("topology")
def topology(request):
    # A line of one node has no entry for it.
    with lock:
        for neighbor in request["topology"].get(node.id, []):
            unacknowledged[neighbor] = set(messages)
    return {}


@node.on("broadcast")
def broadcast(request):
    learn([request["message"]], request.src)
    return {}


@node.on("read")
def read(request):
    with lock:
        return {"messages": sorted(messages)}


@node.on("gossip")
def gossip(request):
    learn(request["messages"], request.src)
    node.send(request.src, {"type": "acknowledge", "messages": request["messages"]})


@node.on("acknowledge")
def acknowledge(request):
    with lock:
        unacknowledged[request.src].difference_update(request["messages"])


@node.every(0.25)
def send_batches():
    with lock:
        batches = {neighbor: sorted(pending) for neighbor, pending in unacknowledged.items()}
    for neighbor, batch in batches.items():
        if batch:
            node.send(neighbor, {"type": "gossip", "messages": batch})


node.run()
