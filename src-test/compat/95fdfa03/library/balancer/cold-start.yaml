# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-cold-start
about: A restarted server takes ten seconds to go from 10% to full speed. A full share of the requests would overload it.
seed: 1
duration: 22s
system: { protocol: balancer, nodes: 5, config: { policy: p2c, coldStart: 10s, coldSpeed: 10% } }
network: { latency: 100us }
workload:
  clients: 4
  arrivals: { curve: [{ at: 0s, rate: 10/s }, { at: 10s, rate: 170/s }] }
  work: { lognormal: { median: 20ms, p99: 40ms } }
  timeout: 10s
faults:
  - { at: 12s, for: 1ms, crash: { target: s1 } }
measure: { from: 12s }
checks: [balancer, { latency: { mean: "< 80ms" } }]
expect: pass
