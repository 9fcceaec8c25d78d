# balancer/requests-conserved is broken: c1 counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight, which does not add
# up
# Run it: ./faultline replay min/balancer.yaml
# Make it smaller: ./faultline shrink min/balancer.yaml
name: balancer-flaw-b07-leaked-count-minimal
seed: 174
duration: 249.01119ms
system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, flaw: B07 }
workload: { clients: 1, rate: 20/s, timeout: 200ms }
operations:
  - { at: 48.01119ms, client: c1, request: { work: 10ms } }
faults:
  - { at: 2.900092ms, for: 669.70879ms, crash: { target: s1 } }
checks: [balancer/requests-conserved]
found:
  check: balancer/requests-conserved
  version: 0.1.0+587f5d9
  witness: ["c1 counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight"]

# What has to happen, in 3 steps, and perhaps not all of them; the search was cut short:
#    1       2.9 ms  fault  crash s1 for 246.111098ms
#    2      48.0 ms  c1     asks: request 10ms: picked s1
#    3     248.0 ms  c1     deadline fires: counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight, measured 200ms in
#                           all for requests to s1
