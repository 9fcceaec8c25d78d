# balancer/requests-conserved is broken: c1 counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight; these request
# counts are inconsistent
#   policy: round-robin; your scenario states least-requests
#   changed by shrinking; the run as found had your value
# Run it: ./faultline run fz/balancer-flaw-b07-leaked-count/fuzz/balancer-requests-conserved-c12e6f36/minimal.yaml
# Shrink further: ./faultline shrink fz/balancer-flaw-b07-leaked-count/fuzz/balancer-requests-conserved-c12e6f36/minimal.yaml
name: balancer-flaw-b07-leaked-count-minimal
semantics: 7
seed: 854
duration: 1.001s
system: { protocol: balancer, nodes: { servers: 1, balancers: 0 }, flaw: B07 }
operations:
  - { at: 0s, client: c1, request: { work: 4.134851ms } }
faults:
  - { at: 1ns, drop: { from: s1, to: c1, message: Reply, count: 1 } }
checks: [balancer/requests-conserved]
found:
  check: balancer/requests-conserved
  version: 1.0.0+b8376b9
  witness: ["c1 counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight"]

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 2 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  c1  asks: request 4.134851ms: picked s1
#    2    1000.0 ms  c1  deadline fires: counted 1 sent to s1: 0 succeeded, 1 failed, 1 in flight, measured 1s in all
#                        for requests to s1
