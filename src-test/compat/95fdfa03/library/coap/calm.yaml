# yaml-language-server: $schema=../../scenario.schema.json
name: coap-calm
about: What does a confirmable request cost without faults? One request and one acknowledgement, with no retransmission.
seed: 1
duration: 3m
system: { protocol: coap, nodes: 3 }
workload: { service: readings, clients: 10, rate: 5/s }
checks:
  - coap
  - availability: { atLeast: 99% }
  - figure: { retransmissions: { atMost: 0 } }
expect: pass
