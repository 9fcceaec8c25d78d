# Runs the protocol of Store.java; see its first lines for how to compile it.
# The command explore tries every order of a few events, as with --operations 2 --crashes 1.
name: store
about: A register on one server, which crashes and comes back.
seed: 1
duration: 10s
system: { protocol: store, nodes: 1 }
network: { latency: 1ms..5ms, loss: 1%, duplicate: 1% }
workload: { service: register, clients: 3, rate: 50/s, timeout: 1s }
faults:
  - { at: 4s, for: 500ms, crash: { target: n1 } }
expect: pass
