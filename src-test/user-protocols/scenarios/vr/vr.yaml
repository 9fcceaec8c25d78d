name: vr
about: Three replicas serve a key-value store while the primary crashes and comes back.
duration: 10s
system: { protocol: vr, nodes: 3 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 50/s }
faults:
  - { at: 4s, for: 2s, crash: { target: leader } }
expect: pass
