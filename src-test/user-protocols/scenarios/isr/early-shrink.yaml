# The isolated primary proposes to remove its backups and commits alone without the master's answer,
# while a backup takes over.
name: isr-early-shrink
duration: 6s
system: { protocol: isr, nodes: 3, flaw: early-shrink }
workload: { service: kv, clients: 4, rate: 50/s, keys: { count: 2 } }
faults:
  - { at: 2s, for: 2s, partition: { isolate: n1 } }
expect: { violation: isr/completeness }
