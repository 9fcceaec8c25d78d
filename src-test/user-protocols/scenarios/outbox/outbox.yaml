# The relay that holds the lease crashes, and the other one takes over.
name: outbox
duration: 10s
system: { protocol: outbox }
workload: { service: kv, clients: 4, rate: 50/s }
faults:
  - { at: 3s, for: 2s, crash: { target: leader } }
expect: pass
