# A paused worker loses its lease, is fenced, and reports the task as complete. The next holder has
# crashed before its commit, so nobody books the task.
name: workqueue-fenced-means-done
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, flaw: fenced-means-done }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
faults:
  - { at: 1010ms, for: 650ms, pause: { target: w1 } }
  - { at: 1610ms, for: 1s, crash: { target: w2 } }
expect: { violation: workqueue/all-booked }
