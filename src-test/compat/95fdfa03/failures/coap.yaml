# coap/deduplication is broken: n1 stored message 38851 of c1 as reading 2, its second copy within EXCHANGE_LIFETIME
# Run it: ./faultline replay min/coap.yaml
# Shrink further: ./faultline shrink min/coap.yaml
name: coap-flaw-u01-short-deduplication-minimal
semantics: 5
duration: 3.576102094s
system: { protocol: coap, nodes: 1, flaw: U01 }
operations:
  - { at: 1s, client: c1, post: { resource: temperature } }
faults:
  - { at: 0s, drop: { from: n1, to: c1, message: Acknowledgement, count: 1 } }
checks: [coap/deduplication]
found:
  check: coap/deduplication
  version: 0.1.0+95fdfa0
  witness: [n1 stored message 38851 of c1 as reading 1, n1 stored message 38851 of c1 as reading 2]

# What has to happen, in 5 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  drop Acknowledgement n1 → c1
#    2    1000.0 ms  c1     asks: post temperature: sent message 38851 to n1
#    3    1001.0 ms  n1     Confirmable from c1 arrives: stored message 38851 of c1 as reading 1
#    4    3574.1 ms  c1     retransmission timeout fires: retransmitted message 38851 to n1
#    5    3575.1 ms  n1     Confirmable from c1 arrives: stored message 38851 of c1 as reading 2
