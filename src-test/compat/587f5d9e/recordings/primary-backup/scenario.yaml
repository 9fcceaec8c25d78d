name: primary-backup
about: Three groups share the keys. While one is dead the others stand in for it, and hand its writes back when it returns.
recorded: { version: 0.1.0+587f5d9, fingerprint: 6c43c11f688c81df }
seed: 1
duration: 4s
system:
  protocol: primary-backup
  nodes: { servers: 9, monitors: 3 }
  spares: 0
  config:
    mode: synchronous
    groups: 3
    whenUnreachable: diverge
    heartbeat: 100ms
    detector: fixed
    silence: 500ms
    phi: { threshold: 8.0, window: 100, minDeviation: 20ms }
    lease: 400ms
    failback: { enabled: true, after: 2s }
    batch: 256
    logLength: 1000
    writeBytes: 1000
    clientRetry: 200ms
network:
  latency: { lognormal: { median: 1ms, p99: 4ms } }
  loss: 0%
  duplicate: 0%
  corrupt: 0%
  fifo: false
  checksums: true
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: kv
  clients: 16
  rate: 20/s
  keys: { count: 64, distribution: uniform }
  mix: { append: 5%, cas: 10%, get: 60%, put: 25% }
  timeout: 2s
operations:
  - { at: 35.89175ms, client: c10, put: { key: k53, value: c10-1 } }
  - { at: 38.847156ms, client: c8, get: { key: k42 } }
  - { at: 100.437161ms, client: c2, put: { key: k15, value: c2-1 } }
  - { at: 130.051436ms, client: c7, get: { key: k20 } }
  - { at: 135.691231ms, client: c1, get: { key: k17 } }
  - { at: 282.736494ms, client: c15, put: { key: k32, value: c15-1 } }
  - { at: 302.482086ms, client: c12, get: { key: k3 } }
  - { at: 319.920195ms, client: c4, get: { key: k1 } }
  - { at: 348.090632ms, client: c9, put: { key: k64, value: c9-1 } }
  - { at: 363.642369ms, client: c3, get: { key: k30 } }
  - { at: 368.535287ms, client: c13, append: { key: k42, value: c13-1 } }
  - { at: 418.716121ms, client: c16, cas: { key: k62, expected: none, value: c16-1 } }
  - { at: 443.707028ms, client: c16, get: { key: k64 } }
  - { at: 454.998857ms, client: c8, get: { key: k35 } }
  - { at: 497.200935ms, client: c12, get: { key: k23 } }
  - { at: 528.692097ms, client: c5, get: { key: k50 } }
  - { at: 546.58295ms, client: c9, get: { key: k28 } }
  - { at: 576.397199ms, client: c10, get: { key: k28 } }
  - { at: 942.264013ms, client: c2, cas: { key: k44, expected: none, value: c2-2 } }
  - { at: 974.909158ms, client: c9, append: { key: k36, value: c9-3 } }
  - { at: 977.219557ms, client: c13, get: { key: k11 } }
  - { at: 978.807525ms, client: c16, get: { key: k36 } }
  - { at: 1.008456492s, client: c7, put: { key: k59, value: c7-2 } }
  - { at: 1.009239325s, client: c4, get: { key: k63 } }
  - { at: 1.100974861s, client: c13, put: { key: k23, value: c13-3 } }
  - { at: 1.136633193s, client: c7, get: { key: k40 } }
  - { at: 1.198747203s, client: c15, get: { key: k13 } }
  - { at: 1.27863926s, client: c13, cas: { key: k20, expected: none, value: c13-4 } }
  - { at: 1.373513098s, client: c16, get: { key: k38 } }
  - { at: 1.391892191s, client: c10, get: { key: k50 } }
  - { at: 1.40176035s, client: c9, put: { key: k2, value: c9-4 } }
  - { at: 1.422715743s, client: c15, get: { key: k11 } }
  - { at: 1.451426494s, client: c12, get: { key: k4 } }
  - { at: 1.494503197s, client: c6, get: { key: k5 } }
  - { at: 1.50025803s, client: c14, get: { key: k36 } }
  - { at: 1.549427391s, client: c6, get: { key: k17 } }
  - { at: 1.627510924s, client: c1, get: { key: k25 } }
  - { at: 1.631489643s, client: c8, get: { key: k50 } }
  - { at: 1.657818164s, client: c13, get: { key: k20 } }
  - { at: 1.700830644s, client: c12, get: { key: k24 } }
  - { at: 1.741836957s, client: c15, put: { key: k39, value: c15-4 } }
  - { at: 1.750845628s, client: c7, get: { key: k45 } }
  - { at: 1.765641066s, client: c9, get: { key: k47 } }
  - { at: 1.778725022s, client: c12, get: { key: k3 } }
  - { at: 1.874711133s, client: c1, get: { key: k6 } }
  - { at: 1.930632173s, client: c7, put: { key: k51, value: c7-5 } }
  - { at: 1.969880381s, client: c5, get: { key: k43 } }
  - { at: 2.105934295s, client: c11, cas: { key: k17, expected: none, value: c11-1 } }
  - { at: 2.136406456s, client: c8, get: { key: k10 } }
  - { at: 2.148721777s, client: c16, get: { key: k20 } }
  - { at: 2.187970414s, client: c9, get: { key: k44 } }
  - { at: 2.316251385s, client: c16, get: { key: k52 } }
  - { at: 2.317826082s, client: c16, append: { key: k22, value: c16-7 } }
  - { at: 2.327213054s, client: c14, put: { key: k8, value: c14-2 } }
  - { at: 2.347581227s, client: c4, get: { key: k5 } }
  - { at: 2.412163121s, client: c2, put: { key: k10, value: c2-3 } }
  - { at: 2.435042251s, client: c15, get: { key: k24 } }
  - { at: 2.473601772s, client: c6, get: { key: k26 } }
  - { at: 2.474942112s, client: c2, get: { key: k35 } }
  - { at: 2.511973262s, client: c15, get: { key: k11 } }
  - { at: 2.617608016s, client: c8, get: { key: k39 } }
  - { at: 2.678472093s, client: c15, put: { key: k1, value: c15-7 } }
  - { at: 2.79755027s, client: c4, get: { key: k64 } }
  - { at: 2.824713736s, client: c2, get: { key: k40 } }
  - { at: 2.947300466s, client: c7, cas: { key: k1, expected: none, value: c7-6 } }
  - { at: 2.994068879s, client: c2, get: { key: k18 } }
  - { at: 3.121380394s, client: c3, cas: { key: k20, expected: none, value: c3-2 } }
  - { at: 3.166363054s, client: c13, cas: { key: k45, expected: none, value: c13-6 } }
  - { at: 3.349363733s, client: c14, get: { key: k15 } }
  - { at: 3.354810789s, client: c15, put: { key: k7, value: c15-8 } }
  - { at: 3.367861902s, client: c10, get: { key: k37 } }
  - { at: 3.479105519s, client: c15, put: { key: k20, value: c15-9 } }
  - { at: 3.583963834s, client: c11, put: { key: k13, value: c11-2 } }
  - { at: 3.658376287s, client: c10, get: { key: k26 } }
  - { at: 3.680237583s, client: c1, put: { key: k29, value: c1-4 } }
  - { at: 3.737932028s, client: c6, get: { key: k42 } }
  - { at: 3.750939475s, client: c7, cas: { key: k13, expected: none, value: c7-7 } }
  - { at: 3.809847444s, client: c6, get: { key: k3 } }
  - { at: 3.83571507s, client: c3, get: { key: k17 } }
  - { at: 3.86525386s, client: c8, get: { key: k42 } }
  - { at: 3.963063198s, client: c1, get: { key: k32 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [primary-backup]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
