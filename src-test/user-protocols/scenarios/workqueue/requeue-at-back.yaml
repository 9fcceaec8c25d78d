# A worker crashes with a task, which expires and goes behind the account's next one. That is booked
# first, so the earlier task looks booked and is skipped.
name: workqueue-requeue-at-back
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, flaw: requeue-at-back }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
  - { at: 960ms, client: c1, deposit: { account: k1, amount: 20 } }
faults:
  - { at: 1010ms, for: 1s, crash: { target: w1 } }
expect: { violation: workqueue/all-booked }
