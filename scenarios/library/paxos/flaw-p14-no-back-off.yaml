# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-flaw-p14-no-back-off
about: Two proposers that begin a higher ballot at once when refused keep each other from ever getting a value chosen (Lamport 2001, section 2.4).
seed: 1
duration: 5s
system: { protocol: paxos, nodes: 3, flaw: P14, config: { proposers: [n1, n2] } }
network: { latency: 100us }
# A proposer stops once its clients have given up, so they must wait beyond the end of the run.
workload: { timeout: 10s }
operations:
  # The second proposer begins between the first one's promises and its request to accept, and so it goes on.
  - { at: 1s, client: c1, propose: { key: k1, value: a } }
  - { at: 1000450us, client: c2, propose: { key: k1, value: b } }
# Whether the two clients meet different proposers is left to the seed.
fuzz: { duration: 5s, faults: [], keep: [system, network, disk, clocks, workload] }
# No timeout would be long enough, because the duel never ends.
diagnostics: { ignore: [load/timeout] }
expect: { violation: liveness }
