name: only-gate
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 8d11d0c600a96d5c }
semantics: 8
seed: 1
duration: 4s
system:
  protocol: raft
  nodes: 3
  spares: 0
  config:
    electionTimeout: 150ms..300ms
    heartbeat: 50ms
    entriesPerAppend: 64
    clientRetry: 200ms
    preVote: false
    checkQuorum: false
    pipeline: 1
    snapshotEvery: 0
    snapshotChunk: 64
    sessions: 0
    reads: index
    clockError: 1%
    followerReads: false
  flaw: R24
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: kv
  clients: 6
  rate: 30/s
  keys: { count: 1, distribution: uniform }
  mix: { append: 5%, cas: 10%, get: 60%, put: 25% }
  timeout: 300ms
operations:
  - { at: 25.10929ms, client: c2, put: { key: k1, value: c2-1 } }
  - { at: 33.922807ms, client: c1, get: { key: k1 } }
  - { at: 79.980048ms, client: c4, get: { key: k1 } }
  - { at: 90.910592ms, client: c3, get: { key: k1 } }
  - { at: 132.173024ms, client: c5, get: { key: k1 } }
  - { at: 235.566003ms, client: c2, cas: { key: k1, expected: c2-1, value: c2-2 } }
  - { at: 252.30983ms, client: c4, get: { key: k1 } }
  - { at: 373.625799ms, client: c6, get: { key: k1 } }
  - { at: 387.356847ms, client: c6, get: { key: k1 } }
  - { at: 406.87773ms, client: c1, get: { key: k1 } }
  - { at: 468.677782ms, client: c1, get: { key: k1 } }
  - { at: 492.470095ms, client: c5, get: { key: k1 } }
  - { at: 586.895305ms, client: c4, get: { key: k1 } }
  - { at: 603.04078ms, client: c2, put: { key: k1, value: c2-3 } }
  - { at: 618.400442ms, client: c6, get: { key: k1 } }
  - { at: 618.735527ms, client: c2, get: { key: k1 } }
  - { at: 699.387565ms, client: c4, get: { key: k1 } }
  - { at: 706.178433ms, client: c2, get: { key: k1 } }
  - { at: 748.517218ms, client: c2, get: { key: k1 } }
  - { at: 780.345098ms, client: c3, cas: { key: k1, expected: none, value: c3-2 } }
  - { at: 920.059394ms, client: c1, put: { key: k1, value: c1-4 } }
  - { at: 934.483006ms, client: c6, get: { key: k1 } }
  - { at: 952.46186ms, client: c6, get: { key: k1 } }
  - { at: 958.928767ms, client: c3, get: { key: k1 } }
  - { at: 990.765797ms, client: c1, get: { key: k1 } }
  - { at: 1.046398292s, client: c3, get: { key: k1 } }
  - { at: 1.05466904s, client: c1, get: { key: k1 } }
  - { at: 1.054872329s, client: c6, put: { key: k1, value: c6-6 } }
  - { at: 1.062659367s, client: c1, get: { key: k1 } }
  - { at: 1.065754759s, client: c6, get: { key: k1 } }
  - { at: 1.083570131s, client: c6, put: { key: k1, value: c6-8 } }
  - { at: 1.177152359s, client: c5, cas: { key: k1, expected: none, value: c5-3 } }
  - { at: 1.187613732s, client: c6, get: { key: k1 } }
  - { at: 1.1951942s, client: c2, get: { key: k1 } }
  - { at: 1.227584416s, client: c5, get: { key: k1 } }
  - { at: 1.244397302s, client: c4, get: { key: k1 } }
  - { at: 1.245785223s, client: c1, get: { key: k1 } }
  - { at: 1.306149061s, client: c2, put: { key: k1, value: c2-8 } }
  - { at: 1.311637812s, client: c2, put: { key: k1, value: c2-9 } }
  - { at: 1.315074127s, client: c3, get: { key: k1 } }
  - { at: 1.441618361s, client: c6, get: { key: k1 } }
  - { at: 1.534784531s, client: c4, get: { key: k1 } }
  - { at: 1.61701693s, client: c5, put: { key: k1, value: c5-5 } }
  - { at: 1.635265363s, client: c5, get: { key: k1 } }
  - { at: 1.642611847s, client: c5, get: { key: k1 } }
  - { at: 1.667227807s, client: c4, get: { key: k1 } }
  - { at: 1.674318798s, client: c1, cas: { key: k1, expected: c1-4, value: c1-9 } }
  - { at: 1.696557159s, client: c3, get: { key: k1 } }
  - { at: 1.725168782s, client: c2, get: { key: k1 } }
  - { at: 1.777458995s, client: c2, append: { key: k1, value: c2-11 } }
  - { at: 1.791656092s, client: c1, put: { key: k1, value: c1-10 } }
  - { at: 1.791690235s, client: c3, append: { key: k1, value: c3-7 } }
  - { at: 1.840994378s, client: c4, append: { key: k1, value: c4-8 } }
  - { at: 1.861434078s, client: c5, get: { key: k1 } }
  - { at: 1.887607355s, client: c1, put: { key: k1, value: c1-11 } }
  - { at: 1.916779993s, client: c4, get: { key: k1 } }
  - { at: 1.938837494s, client: c2, cas: { key: k1, expected: c2-11, value: c2-12 } }
  - { at: 1.963435474s, client: c5, get: { key: k1 } }
  - { at: 1.966089527s, client: c2, put: { key: k1, value: c2-13 } }
  - { at: 1.991110821s, client: c6, get: { key: k1 } }
  - { at: 1.998442543s, client: c5, put: { key: k1, value: c5-10 } }
  - { at: 2.000322665s, client: c4, get: { key: k1 } }
  - { at: 2.068904551s, client: c1, put: { key: k1, value: c1-12 } }
  - { at: 2.097818865s, client: c4, put: { key: k1, value: c4-11 } }
  - { at: 2.120729198s, client: c2, get: { key: k1 } }
  - { at: 2.148673588s, client: c1, get: { key: k1 } }
  - { at: 2.196169707s, client: c1, get: { key: k1 } }
  - { at: 2.219753957s, client: c6, get: { key: k1 } }
  - { at: 2.231515994s, client: c1, put: { key: k1, value: c1-15 } }
  - { at: 2.262184397s, client: c4, append: { key: k1, value: c4-12 } }
  - { at: 2.344726875s, client: c4, get: { key: k1 } }
  - { at: 2.409990323s, client: c5, get: { key: k1 } }
  - { at: 2.45354475s, client: c5, get: { key: k1 } }
  - { at: 2.469023002s, client: c6, cas: { key: k1, expected: c6-8, value: c6-13 } }
  - { at: 2.473611296s, client: c6, put: { key: k1, value: c6-14 } }
  - { at: 2.485180449s, client: c4, put: { key: k1, value: c4-14 } }
  - { at: 2.529594981s, client: c6, get: { key: k1 } }
  - { at: 2.559095177s, client: c1, put: { key: k1, value: c1-16 } }
  - { at: 2.562052325s, client: c2, append: { key: k1, value: c2-15 } }
  - { at: 2.586567903s, client: c6, get: { key: k1 } }
  - { at: 2.709559247s, client: c3, put: { key: k1, value: c3-8 } }
  - { at: 2.736097553s, client: c6, get: { key: k1 } }
  - { at: 2.736451565s, client: c3, get: { key: k1 } }
  - { at: 2.762838688s, client: c4, put: { key: k1, value: c4-15 } }
  - { at: 2.779238269s, client: c6, get: { key: k1 } }
  - { at: 2.812628045s, client: c3, cas: { key: k1, expected: c3-8, value: c3-10 } }
  - { at: 2.843272423s, client: c4, put: { key: k1, value: c4-16 } }
  - { at: 2.856557588s, client: c5, cas: { key: k1, expected: c5-10, value: c5-13 } }
  - { at: 2.892084348s, client: c3, put: { key: k1, value: c3-11 } }
  - { at: 2.898942528s, client: c1, get: { key: k1 } }
  - { at: 2.898946025s, client: c4, get: { key: k1 } }
  - { at: 2.944250772s, client: c5, get: { key: k1 } }
  - { at: 2.975156801s, client: c1, get: { key: k1 } }
  - { at: 2.985029255s, client: c2, get: { key: k1 } }
  - { at: 3.011327605s, client: c4, get: { key: k1 } }
  - { at: 3.013956904s, client: c4, get: { key: k1 } }
  - { at: 3.021496787s, client: c1, put: { key: k1, value: c1-19 } }
  - { at: 3.247797932s, client: c6, put: { key: k1, value: c6-19 } }
  - { at: 3.2488786s, client: c2, get: { key: k1 } }
  - { at: 3.351579352s, client: c3, put: { key: k1, value: c3-12 } }
  - { at: 3.375356263s, client: c5, put: { key: k1, value: c5-15 } }
  - { at: 3.405262075s, client: c4, put: { key: k1, value: c4-20 } }
  - { at: 3.406147237s, client: c6, put: { key: k1, value: c6-20 } }
  - { at: 3.505361609s, client: c5, get: { key: k1 } }
  - { at: 3.594671889s, client: c1, get: { key: k1 } }
  - { at: 3.61213668s, client: c6, get: { key: k1 } }
  - { at: 3.640377566s, client: c6, get: { key: k1 } }
  - { at: 3.732566487s, client: c1, get: { key: k1 } }
  - { at: 3.735997896s, client: c6, put: { key: k1, value: c6-23 } }
  - { at: 3.750670893s, client: c3, get: { key: k1 } }
  - { at: 3.81010825s, client: c2, cas: { key: k1, expected: c2-15, value: c2-18 } }
  - { at: 3.858552368s, client: c1, put: { key: k1, value: c1-22 } }
  - { at: 3.858816088s, client: c5, get: { key: k1 } }
  - { at: 3.992240606s, client: c5, get: { key: k1 } }
faults:
  - { id: partition-1s, at: 1s, for: 2s, partition: { isolate: n3 } }
checks:
  - { availability: { atLeast: 20% } }
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
