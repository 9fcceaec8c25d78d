# saga/exactly-once is broken: n3 compensated the step charge for T1.1 a second time
# Run it: ./faultline replay f/saga.yaml
# Shrink further: ./faultline shrink f/saga.yaml
name: saga-flaw-t13-refunded-twice-minimal
semantics: 8
duration: 62.000001ms
system:
  protocol: saga
  config:
    steps:
      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer }
      - { do: ship, at: shipping, refuses: 100% }
  flaw: T13
operations:
  - { at: 0s, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 9.000001ms, for: 5ms, crash: { target: n1 } }
checks: [saga/exactly-once]
found:
  check: saga/exactly-once
  version: 1.1.0+50d419b
  witness:
    - "n3 undid charge for T1.1, so that payment/money of customer k1 has 100"
    - "n3 undid charge for T1.1, so that payment/money of customer k1 has 105"

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 11 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  c1     asks: order k1 k2
#    2       0.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done
#    3       1.0 ms  n1     Submit from c1 arrives: recorded order T1.1, has 1 orders in flight, asked to charge for
#                           T1.1
#    4       2.5 ms  n3     Do from n1 arrives: has 5 things taken for orders that are not over, did charge for T1.1, so
#                           that payment/money of customer k1 has 95
#    5       4.0 ms  n1     Done from n3 arrives: asked to ship for T1.1
#    6       5.5 ms  n3     Do from n1 arrives: refused to ship for T1.1
#    7       7.0 ms  n1     Refused from n3 arrives: has 0 orders in flight, has 1 orders to undo, has 1 orders half
#                           done, asked to undo charge for T1.1
#    8       8.5 ms  n3     Undo from n1 arrives: has 0 things taken for orders that are not over, undid charge for
#                           T1.1, so that payment/money of customer k1 has 100
#    9       9.0 ms  fault  crash n1 for 5ms
#   10      14.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done, recorded order T1.1, has 1 orders
#                           to undo, has 1 orders half done, asked to undo charge for T1.1
#   11      15.5 ms  n3     Undo from n1 arrives: undid charge for T1.1, so that payment/money of customer k1 has 105
# Faultline's checksum of the lines above: 068dc617
