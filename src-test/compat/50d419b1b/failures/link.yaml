# link/exactly-once-in-order is broken: n1 delivered more messages than c1 had sent
#   scheme: selective-repeat; your scenario states stop-and-wait
#   changed by shrinking; the run as found had your value
# Run it: ./faultline run fz/link-flaw-w02-alternating-bit/fuzz/link-exactly-once-in-order-958f5741/minimal.yaml
# Shrink further: ./faultline shrink fz/link-flaw-w02-alternating-bit/fuzz/link-exactly-once-in-order-958f5741/minimal.yaml
name: link-flaw-w02-alternating-bit-minimal
semantics: 8
seed: 951
duration: 33.5ms
system: { protocol: link, config: { sequenceBits: 1 }, flaw: W02 }
operations:
  - { at: 0s, client: c1, send: { text: v1 } }
  - { at: 5ms, client: c1, send: { text: v2 } }
faults:
  - { at: 0s, duplicate: { message: Data, count: 1, after: 30ms } }
checks: [link/exactly-once-in-order]
found: { check: link/exactly-once-in-order, version: 1.1.0+50d419b, witness: [n1 delivered "v1" as message 2 of c1] }

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 11 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  duplicate Data all → all after 30ms
#    2       0.0 ms  c1     asks: send v1
#    3       0.5 ms  c1     has on its disk what it wrote before: started epoch 1, sent "v1" as message 0
#    4       0.5 ms  n1     has on its disk what it wrote before: started epoch 1
#    5       1.5 ms  c1     end of frame fires
#    6       2.5 ms  n1     Data from c1 arrives: delivered "v1" as message 0 of c1
#    7       3.5 ms  c1     Ack from n1 arrives: confirmed message 0, Send[text=v1]
#    8       5.0 ms  c1     asks: send v2: sent "v2" as message 1
#    9       6.0 ms  c1     end of frame fires
#   10       7.0 ms  n1     Data from c1 arrives: delivered "v2" as message 1 of c1
#   11      32.5 ms  n1     Data from c1 arrives: delivered "v1" as message 2 of c1
