name: chain
about: The middle server crashes, is removed from the chain, and returns as its tail.
duration: 10s
system: { protocol: chain, nodes: { servers: 3, masters: 1 } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 50/s, keys: { count: 4 }, timeout: 1s }
faults:
  - { at: 3s, for: 2s, crash: { target: n2 } }
expect: pass
