name: workqueue
about: A worker crashes, and the others take over its task when the lease expires.
duration: 10s
system: { protocol: workqueue, nodes: { workers: 3, brokers: 1, stores: 1 } }
network: { latency: 1ms..5ms }
workload: { service: deposits, clients: 3, rate: 30/s, keys: { count: 4 }, timeout: 1s }
faults:
  - { at: 3s, for: 2s, crash: { target: w1 } }
expect: pass
