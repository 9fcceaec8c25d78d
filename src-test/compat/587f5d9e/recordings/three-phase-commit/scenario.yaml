name: three-phase-commit
about: With nothing going wrong, a transaction takes five messages for each participant, and four of them come before its client hears of it.
recorded: { version: 0.1.0+587f5d9, fingerprint: 5f4db9c97833e29c }
seed: 1
duration: 4s
system:
  protocol: three-phase-commit
  nodes: 4
  spares: 0
  config: { locks: wait-die, patience: 200ms, heartbeat: 50ms, silence: 250ms, backOff: 5ms..30ms, clientRetry: 500ms }
network: { latency: 500us..4ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: txn
  clients: 5
  rate: 20/s
  keys: { count: 100, distribution: uniform }
  mix: { read: 40%, update: 60% }
  timeout: 1s
operations:
  - { at: 31.386612ms, client: c2, update: { read: [k23], write: [k23, k45], value: c2-1 } }
  - { at: 42.403509ms, client: c1, update: { read: [k26], write: [k26, k82], value: c1-1 } }
  - { at: 99.975061ms, client: c4, update: { read: [k1], write: [k1, k82], value: c4-1 } }
  - { at: 113.63824ms, client: c3, read: { keys: [k46, k24] } }
  - { at: 165.21628ms, client: c5, read: { keys: [k78, k30] } }
  - { at: 294.457503ms, client: c2, read: { keys: [k68, k15] } }
  - { at: 315.387289ms, client: c4, read: { keys: [k98, k80] } }
  - { at: 508.597163ms, client: c1, update: { read: [k39], write: [k39, k52], value: c1-2 } }
  - { at: 585.847228ms, client: c1, read: { keys: [k9, k58] } }
  - { at: 615.587618ms, client: c5, update: { read: [k66], write: [k66, k70], value: c5-2 } }
  - { at: 733.619133ms, client: c4, read: { keys: [k7, k18] } }
  - { at: 753.800974ms, client: c2, update: { read: [k15], write: [k15, k98], value: c2-3 } }
  - { at: 773.419408ms, client: c2, update: { read: [k55], write: [k55, k1], value: c2-4 } }
  - { at: 874.234458ms, client: c4, update: { read: [k100], write: [k100, k60], value: c4-4 } }
  - { at: 882.72304ms, client: c2, update: { read: [k63], write: [k63, k41], value: c2-5 } }
  - { at: 935.646522ms, client: c2, update: { read: [k28], write: [k28, k10], value: c2-6 } }
  - { at: 975.431372ms, client: c3, read: { keys: [k31, k65] } }
  - { at: 1.150074243s, client: c1, update: { read: [k46], write: [k46, k51], value: c1-4 } }
  - { at: 1.198660958s, client: c3, update: { read: [k26], write: [k26, k31], value: c3-3 } }
  - { at: 1.238457247s, client: c1, update: { read: [k50], write: [k50, k65], value: c1-5 } }
  - { at: 1.307997865s, client: c3, read: { keys: [k30, k67] } }
  - { at: 1.318336301s, client: c1, read: { keys: [k34, k22] } }
  - { at: 1.32832421s, client: c1, read: { keys: [k44, k97] } }
  - { at: 1.471440448s, client: c5, read: { keys: [k9, k52] } }
  - { at: 1.49399275s, client: c2, read: { keys: [k27, k99] } }
  - { at: 1.534480519s, client: c5, update: { read: [k89], write: [k89, k82], value: c5-4 } }
  - { at: 1.555496629s, client: c4, update: { read: [k30], write: [k30, k76], value: c4-5 } }
  - { at: 1.55723153s, client: c1, update: { read: [k64], write: [k64, k29], value: c1-8 } }
  - { at: 1.632686326s, client: c2, update: { read: [k97], write: [k97, k88], value: c2-8 } }
  - { at: 1.639547265s, client: c2, update: { read: [k2], write: [k2, k5], value: c2-9 } }
  - { at: 1.643842659s, client: c3, read: { keys: [k9, k18] } }
  - { at: 1.918480665s, client: c4, read: { keys: [k58, k52] } }
  - { at: 2.021271162s, client: c5, update: { read: [k68], write: [k68, k56], value: c5-5 } }
  - { at: 2.044081703s, client: c5, update: { read: [k63], write: [k63, k12], value: c5-6 } }
  - { at: 2.053264809s, client: c5, update: { read: [k23], write: [k23, k4], value: c5-7 } }
  - { at: 2.08403476s, client: c4, update: { read: [k25], write: [k25, k53], value: c4-7 } }
  - { at: 2.092898499s, client: c1, read: { keys: [k86, k83] } }
  - { at: 2.120696449s, client: c3, read: { keys: [k80, k4] } }
  - { at: 2.156460978s, client: c2, update: { read: [k8], write: [k8, k34], value: c2-10 } }
  - { at: 2.221823745s, client: c2, read: { keys: [k32, k65] } }
  - { at: 2.239570117s, client: c1, update: { read: [k47], write: [k47, k50], value: c1-10 } }
  - { at: 2.239612794s, client: c3, read: { keys: [k6, k5] } }
  - { at: 2.301242974s, client: c4, read: { keys: [k35, k80] } }
  - { at: 2.326792597s, client: c5, read: { keys: [k95, k31] } }
  - { at: 2.359509196s, client: c1, update: { read: [k95], write: [k95, k46], value: c1-11 } }
  - { at: 2.395974993s, client: c4, read: { keys: [k22, k54] } }
  - { at: 2.423546869s, client: c2, read: { keys: [k45, k35] } }
  - { at: 2.454294342s, client: c5, read: { keys: [k73, k42] } }
  - { at: 2.45761191s, client: c2, update: { read: [k5], write: [k5, k30], value: c2-13 } }
  - { at: 2.498053178s, client: c5, update: { read: [k13], write: [k13, k69], value: c5-10 } }
  - { at: 2.500403333s, client: c4, update: { read: [k33], write: [k33, k40], value: c4-10 } }
  - { at: 2.586130691s, client: c1, update: { read: [k21], write: [k21, k68], value: c1-12 } }
  - { at: 2.622273583s, client: c4, update: { read: [k96], write: [k96, k13], value: c4-11 } }
  - { at: 2.650911499s, client: c2, update: { read: [k23], write: [k23, k66], value: c2-14 } }
  - { at: 2.685841988s, client: c1, update: { read: [k51], write: [k51, k25], value: c1-13 } }
  - { at: 2.745212137s, client: c1, update: { read: [k69], write: [k69, k17], value: c1-14 } }
  - { at: 2.789394996s, client: c1, update: { read: [k49], write: [k49, k43], value: c1-15 } }
  - { at: 2.827730498s, client: c4, read: { keys: [k61, k94] } }
  - { at: 2.930908595s, client: c4, update: { read: [k26], write: [k26, k88], value: c4-13 } }
  - { at: 3.012487903s, client: c5, read: { keys: [k15, k4] } }
  - { at: 3.066930937s, client: c5, update: { read: [k17], write: [k17, k51], value: c5-12 } }
  - { at: 3.106475562s, client: c4, update: { read: [k64], write: [k64, k94], value: c4-14 } }
  - { at: 3.198868974s, client: c1, update: { read: [k17], write: [k17, k90], value: c1-16 } }
  - { at: 3.202565408s, client: c2, read: { keys: [k37, k84] } }
  - { at: 3.386949059s, client: c3, update: { read: [k74], write: [k74, k23], value: c3-8 } }
  - { at: 3.420564457s, client: c3, update: { read: [k8], write: [k8, k98], value: c3-9 } }
  - { at: 3.453548361s, client: c4, update: { read: [k76], write: [k76, k93], value: c4-15 } }
  - { at: 3.515785057s, client: c3, read: { keys: [k83, k1] } }
  - { at: 3.55409053s, client: c4, update: { read: [k99], write: [k99, k49], value: c4-16 } }
  - { at: 3.570696984s, client: c5, read: { keys: [k13, k70] } }
  - { at: 3.615105436s, client: c3, update: { read: [k91], write: [k91, k93], value: c3-11 } }
  - { at: 3.623678163s, client: c1, update: { read: [k4], write: [k4, k76], value: c1-17 } }
  - { at: 3.623682532s, client: c4, update: { read: [k28], write: [k28, k46], value: c4-17 } }
  - { at: 3.680313464s, client: c5, update: { read: [k97], write: [k97, k52], value: c5-14 } }
  - { at: 3.718946005s, client: c1, update: { read: [k8], write: [k8, k58], value: c1-18 } }
  - { at: 3.731286571s, client: c2, update: { read: [k50], write: [k50, k70], value: c2-16 } }
  - { at: 3.764159507s, client: c4, update: { read: [k73], write: [k73, k54], value: c4-18 } }
  - { at: 3.767446131s, client: c4, update: { read: [k49], write: [k49, k94], value: c4-19 } }
  - { at: 3.776870987s, client: c1, update: { read: [k42], write: [k42, k95], value: c1-19 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [three-phase-commit]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
