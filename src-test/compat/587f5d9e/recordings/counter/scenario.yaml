name: counter
about: Both sides of a partition go on counting, and each reads too little. After it gossip adds them up, and no increment is lost.
recorded: { version: 0.1.0+587f5d9, fingerprint: d7062657760805cc }
seed: 1
duration: 4s
system:
  protocol: counter
  nodes: 5
  spares: 0
  config:
    kind: g-counter
    log: raft
    electionTimeout: 150ms..300ms
    snapshotEvery: 1000
    round: 100ms
    fanOut: 1
    detector: swim
    phi: { threshold: 8.0, window: 100, minDeviation: 20ms }
    clientRetry: 200ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: counters
  clients: 6
  rate: 20/s
  keys: { count: 1, distribution: uniform }
  mix: { count: 40%, decrement: 0%, increment: 60% }
  timeout: 1s
operations:
  - { at: 37.663935ms, client: c2, increment: { counter: k1 } }
  - { at: 50.884211ms, client: c1, increment: { counter: k1 } }
  - { at: 119.970073ms, client: c4, increment: { counter: k1 } }
  - { at: 136.365888ms, client: c3, count: { counter: k1 } }
  - { at: 198.259536ms, client: c5, count: { counter: k1 } }
  - { at: 353.349004ms, client: c2, count: { counter: k1 } }
  - { at: 378.464746ms, client: c4, count: { counter: k1 } }
  - { at: 560.438698ms, client: c6, increment: { counter: k1 } }
  - { at: 581.03527ms, client: c6, increment: { counter: k1 } }
  - { at: 610.316596ms, client: c1, increment: { counter: k1 } }
  - { at: 703.016674ms, client: c1, count: { counter: k1 } }
  - { at: 738.705142ms, client: c5, increment: { counter: k1 } }
  - { at: 880.342959ms, client: c4, count: { counter: k1 } }
  - { at: 904.561169ms, client: c2, increment: { counter: k1 } }
  - { at: 927.600663ms, client: c6, increment: { counter: k1 } }
  - { at: 928.10329ms, client: c2, increment: { counter: k1 } }
  - { at: 1.04908135s, client: c4, increment: { counter: k1 } }
  - { at: 1.059267649s, client: c2, increment: { counter: k1 } }
  - { at: 1.122775827s, client: c2, increment: { counter: k1 } }
  - { at: 1.170517647s, client: c3, count: { counter: k1 } }
  - { at: 1.380089092s, client: c1, increment: { counter: k1 } }
  - { at: 1.401724509s, client: c6, increment: { counter: k1 } }
  - { at: 1.42869279s, client: c6, increment: { counter: k1 } }
  - { at: 1.43839315s, client: c3, increment: { counter: k1 } }
  - { at: 1.486148697s, client: c1, increment: { counter: k1 } }
  - { at: 1.569597438s, client: c3, count: { counter: k1 } }
  - { at: 1.582003562s, client: c1, count: { counter: k1 } }
  - { at: 1.582308493s, client: c6, increment: { counter: k1 } }
  - { at: 1.593989053s, client: c1, count: { counter: k1 } }
  - { at: 1.598632138s, client: c6, count: { counter: k1 } }
  - { at: 1.625355197s, client: c6, increment: { counter: k1 } }
  - { at: 1.765728538s, client: c5, count: { counter: k1 } }
  - { at: 1.781420598s, client: c6, count: { counter: k1 } }
  - { at: 1.7927913s, client: c2, count: { counter: k1 } }
  - { at: 1.841376624s, client: c5, increment: { counter: k1 } }
  - { at: 1.866595955s, client: c4, increment: { counter: k1 } }
  - { at: 1.868677837s, client: c1, increment: { counter: k1 } }
  - { at: 1.959223591s, client: c2, increment: { counter: k1 } }
  - { at: 1.967456718s, client: c2, increment: { counter: k1 } }
  - { at: 1.972611191s, client: c3, count: { counter: k1 } }
  - { at: 2.162427541s, client: c6, increment: { counter: k1 } }
  - { at: 2.302176798s, client: c4, count: { counter: k1 } }
  - { at: 2.425525395s, client: c5, increment: { counter: k1 } }
  - { at: 2.452898044s, client: c5, increment: { counter: k1 } }
  - { at: 2.463917771s, client: c5, increment: { counter: k1 } }
  - { at: 2.500841712s, client: c4, increment: { counter: k1 } }
  - { at: 2.5114782s, client: c1, count: { counter: k1 } }
  - { at: 2.544835739s, client: c3, count: { counter: k1 } }
  - { at: 2.587753174s, client: c2, increment: { counter: k1 } }
  - { at: 2.666188494s, client: c2, count: { counter: k1 } }
  - { at: 2.687484142s, client: c1, increment: { counter: k1 } }
  - { at: 2.687535354s, client: c3, count: { counter: k1 } }
  - { at: 2.761491569s, client: c4, count: { counter: k1 } }
  - { at: 2.792151117s, client: c5, count: { counter: k1 } }
  - { at: 2.831411037s, client: c1, increment: { counter: k1 } }
  - { at: 2.875169992s, client: c4, count: { counter: k1 } }
  - { at: 2.908256242s, client: c2, count: { counter: k1 } }
  - { at: 2.945153211s, client: c5, count: { counter: k1 } }
  - { at: 2.949134291s, client: c2, increment: { counter: k1 } }
  - { at: 2.986666231s, client: c6, increment: { counter: k1 } }
  - { at: 2.997663815s, client: c5, increment: { counter: k1 } }
  - { at: 3.000484s, client: c4, increment: { counter: k1 } }
  - { at: 3.103356831s, client: c1, increment: { counter: k1 } }
  - { at: 3.1467283s, client: c4, increment: { counter: k1 } }
  - { at: 3.181093798s, client: c2, increment: { counter: k1 } }
  - { at: 3.223010387s, client: c1, increment: { counter: k1 } }
  - { at: 3.294254566s, client: c1, increment: { counter: k1 } }
  - { at: 3.329630935s, client: c6, count: { counter: k1 } }
  - { at: 3.347273996s, client: c1, increment: { counter: k1 } }
  - { at: 3.393276598s, client: c4, count: { counter: k1 } }
  - { at: 3.517090315s, client: c4, increment: { counter: k1 } }
  - { at: 3.614985485s, client: c5, count: { counter: k1 } }
  - { at: 3.680317126s, client: c5, increment: { counter: k1 } }
  - { at: 3.703534503s, client: c6, count: { counter: k1 } }
  - { at: 3.710416944s, client: c6, increment: { counter: k1 } }
  - { at: 3.727770676s, client: c4, increment: { counter: k1 } }
  - { at: 3.794392471s, client: c6, count: { counter: k1 } }
  - { at: 3.83864277s, client: c1, increment: { counter: k1 } }
  - { at: 3.843078489s, client: c2, count: { counter: k1 } }
  - { at: 3.879851855s, client: c6, increment: { counter: k1 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [counter]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
