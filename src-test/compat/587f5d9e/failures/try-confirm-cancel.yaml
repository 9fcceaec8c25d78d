# try-confirm-cancel/all-or-nothing is broken: T1.1 is completed, but charge is not done
# Run it: ./faultline replay min/try-confirm-cancel.yaml
# Make it smaller: ./faultline shrink min/try-confirm-cancel.yaml
name: try-confirm-cancel-flaw-t24-gives-back-alone-minimal
seed: 658
duration: 3.3605s
system: { protocol: try-confirm-cancel, flaw: T24 }
operations:
  - { at: 1ms, client: c1, order: { customer: k1, item: k2 } }
faults:
  - { at: 5.000001ms, for: 3s, partition: { isolate: n3 } }
checks: [try-confirm-cancel/all-or-nothing]
found: { check: try-confirm-cancel/all-or-nothing, version: 0.1.0+587f5d9, witness: [n1 completed T1.1] }

# What has to happen, in 25 steps, and perhaps not all of them; the search was cut short:
#    1       0.5 ms  n1     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done
#    2       1.0 ms  c1     asks: order k1 k2
#    3       2.0 ms  n1     Submit from c1 arrives: has 1 orders in flight, asked to open for T1.1, asked to charge for
#                           T1.1, asked to reserve for T1.1, asked to ship for T1.1
#    4       3.0 ms  n3     Try from n1 arrives: has 2 things taken for orders that are not over
#    5       3.0 ms  n2     Try from n1 arrives: has 1 things taken for orders that are not over, did reserve for T1.1,
#                           so that stock/piece of item k2 has 99
#    6       3.0 ms  n3     Try from n1 arrives
#    7       3.5 ms  n3     has on its disk what it wrote before: did charge for T1.1, so that payment/money of customer
#                           k1 has 98
#    8       4.0 ms  n3     has on its disk what it wrote before: did ship for T1.1
#    9       4.5 ms  n1     Reserved from n3 arrives
#   10       4.5 ms  n1     Reserved from n2 arrives
#   11       5.0 ms  n1     Reserved from n3 arrives
#   12       5.0 ms  fault  isolate n3 for 3s
#   13      52.0 ms  n1     retry fires
#   14      53.0 ms  n2     Try from n1 arrives: did open for T1.1
#   15      54.5 ms  n1     Reserved from n2 arrives: recorded order T1.1, has 0 orders in flight, has 1 orders that can
#                           only be completed
#   16      56.0 ms  n2     Confirm from n1 arrives: has 0 things taken for orders that are not over, confirmed reserve
#                           for T1.1, confirmed open for T1.1
#   17      56.0 ms  c1     Answer from n1 arrives: Order[customer=k1, item=k2]
#   18      57.5 ms  n1     Confirmed from n2 arrives: has 1 orders half done
#   19      58.0 ms  n1     Confirmed from n2 arrives
#   20    2003.0 ms  n3     reservations fires: has 0 things taken for orders that are not over, undid charge for T1.1,
#                           so that payment/money of customer k1 has 100, undid ship for T1.1
#   21    3005.0 ms  n1     retry allowance fires
#   22    3006.0 ms  n3     Confirm from n1 arrives
#   23    3007.0 ms  n1     Confirmed from n3 arrives
#   24    3008.0 ms  n3     Confirm from n1 arrives
#   25    3009.0 ms  n1     Confirmed from n3 arrives: completed T1.1, has 0 orders that can only be completed, has 0
#                           orders half done
