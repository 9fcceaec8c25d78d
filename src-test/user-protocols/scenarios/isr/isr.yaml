# The first primary crashes, a backup takes over, and the old primary rejoins by state transfer.
name: isr
duration: 10s
system: { protocol: isr, nodes: 3 }
workload: { service: kv, clients: 4, rate: 50/s }
faults:
  - { at: 3s, for: 2s, crash: { target: n1 } }
expect: pass
