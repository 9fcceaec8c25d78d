# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-flaw-b08-timeout-takes-no-time
about: The answer of a server is lost, and the wait for it counts as no time at all (suspected in ingress-nginx issue 5540).
seed: 1
duration: 2s
system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, flaw: B08, config: { policy: peak-ewma } }
workload: { clients: 1, rate: 20/s, timeout: 200ms }
faults:
  - { at: 0s, drop: { from: s1, to: c1, message: Reply } }
expect: { violation: balancer/littles-law }
