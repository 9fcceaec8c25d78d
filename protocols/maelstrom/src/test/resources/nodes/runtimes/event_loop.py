#!/usr/bin/env python3
"""A broadcast node with an asyncio task for each message."""

import asyncio
import json
import os
import random
import sys
import threading
import time


def entropy():
    return (
        f"wall={time.time_ns()} monotonic={time.monotonic_ns()} cpu={time.process_time_ns()}"
        f" random={random.getrandbits(32)} secure={os.urandom(4).hex()} hash={hash('gossip')}"
        f" pid={os.getpid()} thread={threading.get_native_id()} address={id(object())}"
    )


class Node:
    def __init__(self):
        self.id = None
        self.last_msg_id = 0
        # Values are kept as JSON text, because the order of a set of strings differs between
        # processes.
        self.seen = set()
        self.unacknowledged = {}
        self.learned = asyncio.Event()

    def send(self, dest, **body):
        self.last_msg_id += 1
        message = {"src": self.id, "dest": dest, "body": {**body, "msg_id": self.last_msg_id}}
        print(json.dumps(message), flush=True)

    def learn(self, source, values):
        for value in set(map(json.dumps, values)) - self.seen:
            self.seen.add(value)
            for neighbour, pending in self.unacknowledged.items():
                if neighbour != source:
                    pending.add(value)
            self.learned.set()

    async def handle(self, source, body):
        kind = body["type"]
        reply = {}
        if kind == "init":
            self.id = body["node_id"]
        elif kind == "topology":
            for neighbour in body["topology"].get(self.id, []):
                self.unacknowledged[neighbour] = set(self.seen)
        elif kind == "broadcast":
            self.learn(source, [body["message"]])
        elif kind == "read":
            reply["messages"] = list(map(json.loads, self.seen))
        elif kind == "gossip":
            self.learn(source, body["messages"])
            reply["messages"] = body["messages"]
        elif kind == "gossip_ok":
            self.unacknowledged[source].difference_update(map(json.dumps, body["messages"]))
            return
        self.send(source, type=kind + "_ok", in_reply_to=body["msg_id"], **reply)

    async def gossip_to(self, neighbour):
        drawn = await asyncio.to_thread(entropy)
        print("gossip to", neighbour, drawn, file=sys.stderr)
        values = list(map(json.loads, self.unacknowledged[neighbour]))
        self.send(neighbour, type="gossip", messages=values, entropy=drawn)

    async def gossip_forever(self):
        while True:
            try:
                await asyncio.wait_for(self.learned.wait(), timeout=0.1)
                # Values that arrive meanwhile join the batch.
                await asyncio.sleep(random.uniform(0.02, 0.04))
            except asyncio.TimeoutError:
                pass
            self.learned.clear()
            behind = [neighbour for neighbour, pending in self.unacknowledged.items() if pending]
            await asyncio.gather(*map(self.gossip_to, behind))


async def main():
    node = Node()
    lines = asyncio.StreamReader(limit=1 << 24)
    loop = asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    # The loop refers to its tasks only weakly.
    tasks = {asyncio.create_task(node.gossip_forever())}
    async for line in lines:
        request = json.loads(line)
        task = asyncio.create_task(node.handle(request["src"], request["body"]))
        tasks.add(task)
        task.add_done_callback(tasks.discard)


asyncio.run(main())
