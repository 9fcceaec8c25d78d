# yaml-language-server: $schema=../../scenario.schema.json
name: coap-flaw-u02-message-id-wraps
about: What if message IDs wrap around without waiting? With 2-bit IDs, the fifth request has an ID that the server still treats as a duplicate.
seed: 1
duration: 10s
system: { protocol: coap, nodes: 1, flaw: U02, config: { messageIdBits: 2 } }
workload: { service: readings, clients: 1, rate: 1/s, arrivals: constant }
checks: [coap]
expect: { violation: coap/message-id-reuse }
