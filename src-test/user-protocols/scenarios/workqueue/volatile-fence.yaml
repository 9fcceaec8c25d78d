# A paused worker loses its lease, and the store restarts after the next holder has opened the
# account. The store has forgotten the fence, and accepts the commits of both.
name: workqueue-volatile-fence
duration: 3s
system: { protocol: workqueue, nodes: { workers: 2, brokers: 1, stores: 1 }, flaw: volatile-fence }
operations:
  - { at: 950ms, client: c1, deposit: { account: k1, amount: 10 } }
faults:
  - { at: 1010ms, for: 650ms, pause: { target: w1 } }
  - { at: 1610ms, for: 30ms, crash: { target: s1 } }
expect: { violation: workqueue/at-most-once }
