# link/exactly-once-in-order is broken: n1 delivered more messages than c1 had sent
# Run it: ./faultline replay min/link.yaml
# Shrink further: ./faultline shrink min/link.yaml
name: link-flaw-w02-alternating-bit-minimal
semantics: 5
duration: 43ms
system: { protocol: link, config: { scheme: stop-and-wait, sequenceBits: 1 }, flaw: W02 }
operations:
  - { at: 10ms, client: c1, send: { text: first } }
  - { at: 20ms, client: c1, send: { text: second } }
faults:
  - { at: 0s, duplicate: { message: Data, count: 1, after: 30ms } }
checks: [link/exactly-once-in-order]
found: { check: link/exactly-once-in-order, version: 0.1.0+95fdfa0, witness: [n1 delivered "first" as message 2 of c1] }

# What has to happen, in 11 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  duplicate Data all → all after 30ms
#    2       0.5 ms  c1     has on its disk what it wrote before: started epoch 1
#    3       0.5 ms  n1     has on its disk what it wrote before: started epoch 1
#    4      10.0 ms  c1     asks: send first: sent "first" as message 0
#    5      11.0 ms  c1     end of frame fires
#    6      12.0 ms  n1     Data from c1 arrives: delivered "first" as message 0 of c1
#    7      13.0 ms  c1     Ack from n1 arrives: confirmed message 0, Send[text=first]
#    8      20.0 ms  c1     asks: send second: sent "second" as message 1
#    9      21.0 ms  c1     end of frame fires
#   10      22.0 ms  n1     Data from c1 arrives: delivered "second" as message 1 of c1
#   11      42.0 ms  n1     Data from c1 arrives: delivered "first" as message 2 of c1
