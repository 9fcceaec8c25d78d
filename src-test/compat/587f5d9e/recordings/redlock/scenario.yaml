name: redlock
about: With nothing going wrong, Redlock takes one round trip and no disk, which is why people like it.
recorded: { version: 0.1.0+587f5d9, fingerprint: 9967516def28f2a1 }
seed: 1
duration: 4s
system:
  protocol: redlock
  nodes: { servers: 5, resources: 1 }
  spares: 0
  config: { lease: 1s, backOff: 10ms..50ms, clientRetry: 200ms }
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: locks
  clients: 5
  rate: 20/s
  work: { exponential: { mean: 10ms } }
  keys: { count: 4, distribution: uniform }
  mix: { hold: 100% }
  timeout: 1s
operations:
  - { at: 31.386612ms, client: c2, hold: { lock: k1, work: 7.504218ms } }
  - { at: 42.403509ms, client: c1, hold: { lock: k2, work: 4.134851ms } }
  - { at: 99.975061ms, client: c4, hold: { lock: k1, work: 15.979958ms } }
  - { at: 113.63824ms, client: c3, hold: { lock: k2, work: 5.480631ms } }
  - { at: 165.21628ms, client: c5, hold: { lock: k4, work: 7.552615ms } }
  - { at: 294.457503ms, client: c2, hold: { lock: k3, work: 8.38256ms } }
  - { at: 315.387289ms, client: c4, hold: { lock: k4, work: 11.017026ms } }
  - { at: 508.597163ms, client: c1, hold: { lock: k2, work: 11.955658ms } }
  - { at: 585.847228ms, client: c1, hold: { lock: k1, work: 8.414675ms } }
  - { at: 615.587618ms, client: c5, hold: { lock: k3, work: 3.870339ms } }
  - { at: 733.619133ms, client: c4, hold: { lock: k1, work: 9.068667ms } }
  - { at: 753.800974ms, client: c2, hold: { lock: k1, work: 2.842174ms } }
  - { at: 773.419408ms, client: c2, hold: { lock: k3, work: 13.696679ms } }
  - { at: 874.234458ms, client: c4, hold: { lock: k4, work: 14.199226ms } }
  - { at: 882.72304ms, client: c2, hold: { lock: k3, work: 4.372316ms } }
  - { at: 935.646522ms, client: c2, hold: { lock: k2, work: 9.023122ms } }
  - { at: 975.431372ms, client: c3, hold: { lock: k2, work: 24.482821ms } }
  - { at: 1.150074243s, client: c1, hold: { lock: k2, work: 14.170462ms } }
  - { at: 1.198660958s, client: c3, hold: { lock: k2, work: 8.736198ms } }
  - { at: 1.238457247s, client: c1, hold: { lock: k2, work: 6.58515ms } }
  - { at: 1.307997865s, client: c3, hold: { lock: k2, work: 15.917592ms } }
  - { at: 1.318336301s, client: c1, hold: { lock: k2, work: 23.421911ms } }
  - { at: 1.32832421s, client: c1, hold: { lock: k2, work: 25.494564ms } }
  - { at: 1.471440448s, client: c5, hold: { lock: k1, work: 5.082148ms } }
  - { at: 1.49399275s, client: c2, hold: { lock: k2, work: 2.209597ms } }
  - { at: 1.534480519s, client: c5, hold: { lock: k4, work: 8.539177ms } }
  - { at: 1.555496629s, client: c4, hold: { lock: k2, work: 10.019421ms } }
  - { at: 1.55723153s, client: c1, hold: { lock: k3, work: 285.404us } }
  - { at: 1.632686326s, client: c2, hold: { lock: k4, work: 5.551539ms } }
  - { at: 1.639547265s, client: c2, hold: { lock: k1, work: 41.806128ms } }
  - { at: 1.643842659s, client: c3, hold: { lock: k1, work: 18.491494ms } }
  - { at: 1.918480665s, client: c4, hold: { lock: k3, work: 1.719243ms } }
  - { at: 2.021271162s, client: c5, hold: { lock: k3, work: 1.859113ms } }
  - { at: 2.044081703s, client: c5, hold: { lock: k3, work: 13.424048ms } }
  - { at: 2.053264809s, client: c5, hold: { lock: k1, work: 2.535687ms } }
  - { at: 2.08403476s, client: c4, hold: { lock: k1, work: 880.151us } }
  - { at: 2.092898499s, client: c1, hold: { lock: k4, work: 1.156975ms } }
  - { at: 2.120696449s, client: c3, hold: { lock: k4, work: 2.512003ms } }
  - { at: 2.156460978s, client: c2, hold: { lock: k1, work: 15.004306ms } }
  - { at: 2.221823745s, client: c2, hold: { lock: k2, work: 4.651291ms } }
  - { at: 2.239570117s, client: c1, hold: { lock: k2, work: 4.132156ms } }
  - { at: 2.239612794s, client: c3, hold: { lock: k1, work: 15.778237ms } }
  - { at: 2.301242974s, client: c4, hold: { lock: k2, work: 13.962375ms } }
  - { at: 2.326792597s, client: c5, hold: { lock: k4, work: 5.058665ms } }
  - { at: 2.359509196s, client: c1, hold: { lock: k4, work: 28.426203ms } }
  - { at: 2.395974993s, client: c4, hold: { lock: k1, work: 24.158161ms } }
  - { at: 2.423546869s, client: c2, hold: { lock: k2, work: 6.781566ms } }
  - { at: 2.454294342s, client: c5, hold: { lock: k3, work: 7.772864ms } }
  - { at: 2.45761191s, client: c2, hold: { lock: k1, work: 26.087933ms } }
  - { at: 2.498053178s, client: c5, hold: { lock: k1, work: 43.23658ms } }
  - { at: 2.500403333s, client: c4, hold: { lock: k2, work: 3.472943ms } }
  - { at: 2.586130691s, client: c1, hold: { lock: k1, work: 44.784856ms } }
  - { at: 2.622273583s, client: c4, hold: { lock: k4, work: 3.110595ms } }
  - { at: 2.650911499s, client: c2, hold: { lock: k1, work: 27.240659ms } }
  - { at: 2.685841988s, client: c1, hold: { lock: k3, work: 921.74us } }
  - { at: 2.745212137s, client: c1, hold: { lock: k3, work: 3.717068ms } }
  - { at: 2.789394996s, client: c1, hold: { lock: k2, work: 873.019us } }
  - { at: 2.827730498s, client: c4, hold: { lock: k3, work: 30.116917ms } }
  - { at: 2.930908595s, client: c4, hold: { lock: k2, work: 12.655038ms } }
  - { at: 3.012487903s, client: c5, hold: { lock: k1, work: 1.303323ms } }
  - { at: 3.066930937s, client: c5, hold: { lock: k1, work: 10.942087ms } }
  - { at: 3.106475562s, client: c4, hold: { lock: k3, work: 11.162243ms } }
  - { at: 3.198868974s, client: c1, hold: { lock: k1, work: 12.753685ms } }
  - { at: 3.202565408s, client: c2, hold: { lock: k2, work: 11.225363ms } }
  - { at: 3.386949059s, client: c3, hold: { lock: k3, work: 17.936424ms } }
  - { at: 3.420564457s, client: c3, hold: { lock: k1, work: 3.595963ms } }
  - { at: 3.453548361s, client: c4, hold: { lock: k4, work: 12.299897ms } }
  - { at: 3.515785057s, client: c3, hold: { lock: k4, work: 10.051247ms } }
  - { at: 3.55409053s, client: c4, hold: { lock: k4, work: 6.124019ms } }
  - { at: 3.570696984s, client: c5, hold: { lock: k1, work: 17.067698ms } }
  - { at: 3.615105436s, client: c3, hold: { lock: k4, work: 8.397251ms } }
  - { at: 3.623678163s, client: c1, hold: { lock: k1, work: 10.989785ms } }
  - { at: 3.623682532s, client: c4, hold: { lock: k2, work: 1.282002ms } }
  - { at: 3.680313464s, client: c5, hold: { lock: k4, work: 1.147759ms } }
  - { at: 3.718946005s, client: c1, hold: { lock: k1, work: 227.231us } }
  - { at: 3.731286571s, client: c2, hold: { lock: k2, work: 875.53us } }
  - { at: 3.764159507s, client: c4, hold: { lock: k3, work: 3.27027ms } }
  - { at: 3.767446131s, client: c4, hold: { lock: k2, work: 7.581496ms } }
  - { at: 3.776870987s, client: c1, hold: { lock: k2, work: 8.899053ms } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [redlock]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
