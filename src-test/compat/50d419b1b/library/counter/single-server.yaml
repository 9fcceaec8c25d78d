# yaml-language-server: $schema=../../scenario.schema.json
name: counter-single-server
about: A single server with a lock is the fastest exact counter. It is unavailable while it is down, but acknowledged increments survive on its disk.
seed: 1
duration: 10s
system: { protocol: counter, nodes: 1, config: { kind: single } }
workload: { service: counters, clients: 6, rate: 100/s, open: unlimited, keys: { count: 1 } }
faults:
  - { at: 3s, for: 4s, crash: { target: n1 } }
# The only server is meant to crash.
diagnostics: { ignore: [faults/beyond-budget] }
expect: pass
