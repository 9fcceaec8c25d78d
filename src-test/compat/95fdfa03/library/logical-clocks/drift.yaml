# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-drift
about: When do wall clocks put an effect before its cause? Once the skew exceeds the message delay, here after 20s. The logical clocks never do.
seed: 1
duration: 60s
system: { protocol: logical-clocks, nodes: 3, config: { resolution: 1us } }
# A message takes 4ms from its timestamp to its receipt, and n1 gains 4ms in 20s.
network: { latency: 3ms }
disk: { sync: 1ms }
workload: { service: timestamps, clients: 10, rate: 200/s }
faults:
  - { at: 0s, clock: { target: n1, drift: 200ppm } }
checks:
  - logical-clocks
  # A third of the messages, for two thirds of the run.
  - { figure: { invertedMessages: { atLeast: 20%, atMost: 24% } } }
  # The final skew of 12ms, less the delay.
  - { figure: { maxHybridLead: { atLeast: 7.9ms, atMost: 8ms } } }
expect: pass
