# The broker crashes while a task is leased, and misses its completion. The recovered lease never
# expires, and blocks the account's next task for ever.
name: workqueue-timeouts-not-rearmed
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, flaw: timeouts-not-rearmed }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
  - { at: 2s, client: c1, deposit: { account: k1, amount: 20 } }
faults:
  - { at: 1010ms, for: 200ms, crash: { target: b1 } }
expect: { violation: workqueue/all-booked }
