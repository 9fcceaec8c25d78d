#!/usr/bin/env python3
"""The workload g-set: each node sends its whole set to all others periodically."""

import threading

from node import Node

node = Node()
lock = threading.Lock()
elements = set()


def snapshot():
    with lock:
        return sorted(elements)


@node.on("add")
def add(request):
    with lock:
        elements.add(request["element"])
    return {}


@node.on("read")
def read(request):
    return {"value": snapshot()}


@node.on("merge")
def merge(request):
    with lock:
        elements.update(request["elements"])


@node.every(1.0)
def replicate():
    for peer in node.peers:
        node.send(peer, {"type": "merge", "elements": snapshot()})


node.run()
