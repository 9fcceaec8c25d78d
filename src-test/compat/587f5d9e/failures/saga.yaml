# saga/exactly-once is broken: n2 did charge for T1.1 again
# Run it: ./faultline replay min/saga.yaml
# Make it smaller: ./faultline shrink min/saga.yaml
name: saga-flaw-t12-charged-twice-minimal
seed: 683
duration: 9.529123ms
system: { protocol: saga, nodes: 2, flaw: T12 }
operations:
  - { at: 608.743us, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 2.108744ms, duplicate: { from: n1, to: n2, message: Do, count: 1, after: 1.92038ms } }
checks: [saga/exactly-once]
found:
  check: saga/exactly-once
  version: 0.1.0+587f5d9
  witness:
    - "n2 did charge for T1.1, so that payment/money of customer k1 has 98"
    - "n2 did charge for T1.1, so that payment/money of customer k1 has 96"

# What has to happen, in 8 steps, and perhaps not all of them; the search was cut short:
#    1       0.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done
#    2       0.6 ms  c1     asks: order k1 k2
#    3       1.6 ms  n1     Submit from c1 arrives: recorded order T1.1, has 1 orders in flight, asked to open for T1.1
#    4       2.1 ms  fault  duplicate Do n1 → n2 after 1.92038ms
#    5       3.1 ms  n2     Do from n1 arrives: has 0 things taken for orders that are not over, did open for T1.1
#    6       4.6 ms  n1     Done from n2 arrives: asked to charge for T1.1
#    7       6.1 ms  n2     Do from n1 arrives: has 2 things taken for orders that are not over, did charge for T1.1, so
#                           that payment/money of customer k1 has 98
#    8       8.0 ms  n2     Do from n1 arrives: did charge for T1.1, so that payment/money of customer k1 has 96
