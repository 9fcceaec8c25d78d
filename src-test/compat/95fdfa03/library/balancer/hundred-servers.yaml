# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-hundred-servers
about: A hundred identical servers run at 90% load. Every policy gets the same requests at the same times.
seed: 1
duration: 220s
system: { protocol: balancer, nodes: 100, config: { policy: p2c } }
network: { latency: 100us }
workload: { clients: 10, rate: 900/s, work: { exponential: { mean: 100ms } }, timeout: 60s }
measure: { from: 40s }
checks: [balancer, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 1.2s" } }]
expect: pass
