# logical-clocks/lamport-order is broken: n2 stamped an event with Lamport time 1, but one that happened before it has 1
# Run it: ./faultline replay min/logical-clocks.yaml
# Shrink further: ./faultline shrink min/logical-clocks.yaml
name: logical-clocks-flaw-v01-no-increment-minimal
semantics: 5
seed: 527
duration: 45.119314ms
system: { protocol: logical-clocks, flaw: V01 }
operations:
  - { at: 40.118778ms, client: c1, send: {} }
checks: [logical-clocks/lamport-order]
found:
  check: logical-clocks/lamport-order
  version: 0.1.0+95fdfa0
  witness:
    - "n1 stamped a send event: Lamport 1, vector [1, 0, 0], hybrid (2025-01-01T00:00:00.041Z, 0), wall 2025-01-01T00:00:00.041Z"
    - "n2 stamped a receive event: Lamport 1, vector [1, 1, 0], hybrid (2025-01-01T00:00:00.042Z, 0), wall 2025-01-01T00:00:00.042Z"

# What has to happen, in 3 steps, and perhaps not all of them; the search was cut short:
#    1      40.1 ms  c1  asks: send 
#    2      41.1 ms  n1  Request from c1 arrives: stamped a send event: Lamport 1, vector [1, 0, 0], hybrid
#                        (2025-01-01T00:00:00.041Z, 0), wall 2025-01-01T00:00:00.041Z
#    3      42.6 ms  n2  PeerMessage from n1 arrives: stamped a receive event: Lamport 1, vector [1, 1, 0], hybrid
#                        (2025-01-01T00:00:00.042Z, 0), wall 2025-01-01T00:00:00.042Z
