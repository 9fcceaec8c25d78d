# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-unanimous-blocks
about: Where every server has to vote, one that is down stops all decisions; with groups nobody would have noticed.
seed: 1
duration: 20s
system: { protocol: consensus, nodes: 9, config: { quorum: unanimous } }
workload: { service: decision, clients: 6, rate: 50/s, open: unlimited, keys: { count: 2000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: n9 } }
checks: [linearizable, consensus, { availability: { atLeast: 95% } }]
# A unanimous quorum tolerates no crash, which is what the run shows.
diagnostics: { ignore: [faults/beyond-budget] }
expect: { violation: availability }
