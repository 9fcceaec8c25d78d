# saga/exactly-once is broken: n3 executed the step charge for T1.1 a second time
# Run it: ./faultline run fz/saga-flaw-t12-charged-twice/fuzz/saga-exactly-once-f3f1551f/minimal.yaml
# Shrink further: ./faultline shrink fz/saga-flaw-t12-charged-twice/fuzz/saga-exactly-once-f3f1551f/minimal.yaml
name: saga-flaw-t12-charged-twice-minimal
semantics: 7
duration: 60.000001ms
system: { protocol: saga, flaw: T12 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 7.000001ms, for: 5ms, crash: { target: n1 } }
checks: [saga/exactly-once]
found:
  check: saga/exactly-once
  version: 1.0.0+b8376b9
  witness:
    - "n3 did charge for T1.1, so that payment/money of customer k1 has 98"
    - "n3 did charge for T1.1, so that payment/money of customer k1 has 96"

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 9 steps, and perhaps not all of them; the search was cut short:
#    1       0.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done
#    2       1.0 ms  c1     asks: order k1 k2
#    3       2.0 ms  n1     Submit from c1 arrives: recorded order T1.1, has 1 orders in flight, asked to open for T1.1
#    4       3.5 ms  n2     Do from n1 arrives: has 0 things taken for orders that are not over, did open for T1.1
#    5       5.0 ms  n1     Done from n2 arrives: asked to charge for T1.1
#    6       6.5 ms  n3     Do from n1 arrives: has 2 things taken for orders that are not over, did charge for T1.1, so
#                           that payment/money of customer k1 has 98
#    7       7.0 ms  fault  crash n1 for 5ms
#    8      12.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done, recorded order T1.1, has 1 orders
#                           in flight, asked to charge for T1.1
#    9      13.5 ms  n3     Do from n1 arrives: did charge for T1.1, so that payment/money of customer k1 has 96
