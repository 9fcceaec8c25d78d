# saga-by-events/all-end is broken: n2 recorded order T1.1, which never ended
# Run it: ./faultline replay min/saga-by-events.yaml
# Make it smaller: ./faultline shrink min/saga-by-events.yaml
name: saga-by-events-flaw-t12-lost-event-minimal
seed: 497
duration: 582.164ms
system: { protocol: saga-by-events, nodes: 2, flaw: T12 }
operations:
  - { at: 16.819466ms, client: c1, order: { customer: k2, item: k3 } }
faults:
  - { at: 18.319466ms, for: 27.59406ms, crash: { target: n2 } }
checks: [saga-by-events/all-end]
found:
  check: saga-by-events/all-end
  version: 0.1.0+587f5d9
  witness: [n2 recorded order T1.1, "n2 recorded order T1.1, which never ended"]

# What has to happen, in 4 steps, and perhaps not all of them; the search was cut short:
#    1      16.8 ms  c1     asks: order k2 k3
#    2      17.8 ms  n2     Submit from c1 arrives: has 1 orders in flight, has 1 orders half done, has 2 things taken
#                           for orders that are not over, has 0 orders half done, has 3 things taken for orders that are
#                           not over, has 0 orders in flight, has 1 orders that can only be completed, has 0 orders that
#                           can only be completed, has 0 things taken for orders that are not over
#    3      18.3 ms  fault  crash n2 for 27.59406ms
#    4      46.4 ms  n2     has on its disk what it wrote before: has 0 orders in flight, has 0 orders that can only be
#                           completed, has 0 orders to undo, has 0 orders half done, recorded order T1.1, did open for
#                           T1.1, did charge for T1.1, so that payment/money of customer k2 has 98, did reserve for
#                           T1.1, so that stock/piece of item k3 has 99, did ship for T1.1, did close for T1.1, has 0
#                           things taken for orders that are not over
# It shows when the faults are over and the system has come to rest.
