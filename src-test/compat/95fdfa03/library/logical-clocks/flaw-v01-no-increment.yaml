# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-flaw-v01-no-increment
about: A receiver sets its Lamport clock to the message's timestamp, so a send and its receipt get the same number.
seed: 1
duration: 2s
system: { protocol: logical-clocks, nodes: 3, flaw: V01 }
workload: { service: timestamps, clients: 3, rate: 50/s }
expect: { violation: logical-clocks/lamport-order }
