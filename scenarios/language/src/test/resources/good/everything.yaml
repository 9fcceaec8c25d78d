# Every section, with every key.
name: everything
about: It says "all" there is to say, and more.
seed: -9223372036854775808
chance:
  salts: [{ from: 1.5s, salt: -3 }]
  priorities: { salt: 9223372036854775807, changes: [1s, 1m] }
duration: 2m
system:
  protocol: toy
  nodes: 7
  config:
    electionTimeout: 1s .. 2s
    heartbeat: 0.5s
    batch: 1
    bytes: -1
    backoff: 1e-3
    preVote: true
    sample: 0.25
    snapshots: 1/h
    drift: -50ppb
    mode: first-server
    label: 17
    weights: [3, 2, 1]
    first: n7
    work: { exponential: { mean: 2us } }
    shape: { box: { width: 2, height: 3 } }
  flaw: T02
  serviceTime: { normal: { mean: 1ms, deviation: 100us } }
network:
  latency: { pareto: { least: 1ms, shape: 2.5 } }
  loss: 0.1%
  duplicate: 1
  corrupt: 1e-4
  burst: { good: 10s, bad: 1s, loss: 30% }
  fifo: true
  checksums: false
  links:
    - { from: n1, to: [n2, c1], latency: 80ms..90ms, loss: 0%, duplicate: 0, corrupt: 0.0, fifo: false }
    - { to: c2, burst: { good: 1m, bad: 1s, loss: 100% } }
    - { loss: 2% }
disk: { sync: { lognormal: { median: 400us, p99: 9ms } }, damage: 0, holes: true, checksums: false }
clocks: { drift: 200ppm, offset: 50ms }
workload:
  service: register
  clients: 12
  rate: 3/m
  keys: { count: 1, distribution: zipf }
  mix: { read: 33.3%, write: 33.3%, cas: 33.4% }
  timeout: 250ms
operations:
  - { at: 0s, client: c12, read: {} }
  - { at: 2.1s, client: c3, write: { value: 17 } }
  - { at: 2.1s, client: c3, cas: { expected: "", value: "a: b, #c" } }
faults:
  - { at: 10s, for: 15s, partition: [[n1, n2], [n3, n4, n5, c1]] }
  - { id: one-way, at: 10s, partition: { oneWay: { from: n1, to: [n2, c12] } } }
checks: [toy/no-loss, { availability: { atLeast: 95% } }, { messagesPerOperation: "<= 9.5" }]
expect: { violation: toy/no-loss }
recovery: false
bounds: { events: 1000, eventsPerInstant: 10 }
