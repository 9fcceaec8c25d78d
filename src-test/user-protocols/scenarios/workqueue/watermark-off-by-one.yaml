# A worker crashes after its commit and before it tells the broker. The next holder does not see that
# the task is the one last booked, and books it again.
name: workqueue-watermark-off-by-one
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, flaw: watermark-off-by-one }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
faults:
  - { on: { fact: Stored }, for: 1s, crash: { target: w1 } }
expect: { violation: workqueue/at-most-once }
