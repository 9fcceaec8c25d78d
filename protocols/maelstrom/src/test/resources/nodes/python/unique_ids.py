#!/usr/bin/env python3
"""The workload unique-ids: an id is the node's name and a local sequence number."""

import itertools

from node import Node

node = Node()
sequence = itertools.count()


@node.on("generate")
def generate(request):
    return {"id": f"{node.id}-{next(sequence)}"}


node.run()
