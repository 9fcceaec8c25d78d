# yaml-language-server: $schema=../../scenario.schema.json
name: coap-server-restart
about: Is a request processed at most once if the server restarts? No; the deduplication cache is lost, so requests whose acknowledgement was lost are stored again.
seed: 1
duration: 3m
system: { protocol: coap, nodes: 1, config: { deduplication: volatile } }
network: { latency: 20ms..80ms, loss: 10% }
workload: { service: readings, clients: 500, rate: 50/s, arrivals: constant }
faults:
  - { at: 30s, for: 1s, crash: { target: n1 } }
checks:
  - coap
  - figure: { duplicatesStored: { atMost: 0 } }
# The only server is meant to crash.
diagnostics: { ignore: [faults/beyond-budget] }
expect: { violation: figure.duplicatesStored }
