# Runs the protocol of Leased.java; see its first lines for how to compile it.
name: leased
about: A register on three servers, whose leader crashes and comes back.
seed: 1
duration: 10s
system: { protocol: leased, nodes: 3 }
network: { latency: 1ms..5ms, loss: 1%, duplicate: 1% }
workload: { service: register, clients: 3, rate: 50/s, timeout: 2s }
faults:
  - { at: 3s, for: 1s, crash: { target: leader } }
expect: pass
