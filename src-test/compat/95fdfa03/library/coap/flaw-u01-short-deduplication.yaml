# yaml-language-server: $schema=../../scenario.schema.json
name: coap-flaw-u01-short-deduplication
about: What if a server keeps message IDs only for ACK_TIMEOUT? One lost acknowledgement makes it store the reading twice.
seed: 1
duration: 10s
system: { protocol: coap, nodes: 1, flaw: U01 }
workload: { service: readings, clients: 1 }
operations:
  - { at: 1s, client: c1, post: { resource: temperature } }
faults:
  - { at: 0s, drop: { from: n1, to: c1, message: Acknowledgement } }
checks: [coap]
expect: { violation: coap/deduplication }
