#!/usr/bin/env python3
"""The workloads g-counter and pn-counter.

Each node keeps the sum of the deltas that it accepted, with their count as its version, and
periodically sends all the sums that it knows to the others.
"""

import threading

from node import Node

node = Node()
lock = threading.Lock()
sums = {}  # by node: [version, sum]


@node.on("add")
def add(request):
    with lock:
        version, total = sums.get(node.id, [0, 0])
        sums[node.id] = [version + 1, total + request["delta"]]
    return {}


@node.on("read")
def read(request):
    with lock:
        return {"value": sum(total for _, total in sums.values())}


@node.on("merge")
def merge(request):
    with lock:
        for owner, entry in request["sums"].items():
            sums[owner] = max(entry, sums.get(owner, [0, 0]))


@node.every(1.0)
def replicate():
    with lock:
        known = dict(sums)
    for peer in node.peers:
        node.send(peer, {"type": "merge", "sums": known})


node.run()
