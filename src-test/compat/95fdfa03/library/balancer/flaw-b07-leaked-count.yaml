# yaml-language-server: $schema=../../scenario.schema.json
name: balancer-flaw-b07-leaked-count
about: A server's response is lost, and the request is counted as active forever (SkyPilot issue 10444).
seed: 1
duration: 2s
system: { protocol: balancer, nodes: { servers: 2, balancers: 0 }, flaw: B07, config: { policy: least-requests } }
workload: { clients: 1, rate: 20/s, timeout: 200ms }
faults:
  - { at: 0s, drop: { from: s1, to: c1, message: Reply } }
expect: { violation: balancer/requests-conserved }
