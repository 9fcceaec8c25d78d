name: handoff
about: The coordinator keeps moving shards between three servers, one of which crashes and comes back.
duration: 10s
system: { protocol: handoff, nodes: 3 }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 4, rate: 50/s }
faults:
  - { at: 4s, for: 500ms, crash: { target: n2 } }
expect: pass
