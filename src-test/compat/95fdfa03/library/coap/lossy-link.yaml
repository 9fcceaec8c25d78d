# yaml-language-server: $schema=../../scenario.schema.json
name: coap-lossy-link
about: How often does a device give up if 30% of datagrams are lost each way? In 3.5% of exchanges; the average exchange takes two transmissions, and no reading is stored twice.
seed: 1
duration: 3h
system: { protocol: coap, nodes: 1 }
network: { latency: 20ms..80ms, loss: 30% }
workload: { service: readings, clients: 100, rate: 1/s, arrivals: constant }
checks:
  - coap
  - figure: { givenUp: { atLeast: 2.9%, atMost: 4% } }
  - figure: { transmissionsPerExchange: { atLeast: 1.92, atMost: 2.02 } }
  - figure: { duplicatesStored: { atMost: 0 } }
expect: pass
