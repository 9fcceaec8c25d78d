# The broker crashes just after it has compacted an empty queue. It restarts its task numbers at 1,
# and gives out a ticket again.
name: workqueue-counter-from-queue
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, config: { compactEvery: 3 }, flaw: counter-from-queue }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
  - { at: 2s, client: c1, deposit: { account: k1, amount: 20 } }
faults:
  - { at: 1500ms, for: 200ms, crash: { target: b1 } }
expect: { violation: linearizable }
