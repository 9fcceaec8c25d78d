name: abd
about: Three replicas serve reads and writes while one of them restarts.
duration: 10s
system: { protocol: abd, nodes: 3 }
network: { latency: 1ms..2ms }
workload: { service: read-write, clients: 4, rate: 60/s, keys: { count: 4 } }
faults:
  - { at: 4s, for: 1s, crash: { target: n2 } }
expect: pass
