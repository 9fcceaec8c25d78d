name: consensus
about: Nine servers in three groups vote inside their groups, groups vote between each other, and two groups of three decide.
recorded: { version: 0.1.0+587f5d9, fingerprint: 78679909019e55da }
seed: 1
duration: 4s
system:
  protocol: consensus
  nodes: 9
  spares: 0
  config:
    quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] }
    groupPatience: 20ms
    patience: 100ms
    backOff: 5ms..55ms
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
  service: decision
  clients: 6
  rate: 20/s
  keys: { count: 2000, distribution: uniform }
  mix: { propose: 100% }
  timeout: 1s
operations:
  - { at: 37.663935ms, client: c2, propose: { key: k449, value: c2-1 } }
  - { at: 50.884211ms, client: c1, propose: { key: k517, value: c1-1 } }
  - { at: 119.970073ms, client: c4, propose: { key: k12, value: c4-1 } }
  - { at: 136.365888ms, client: c3, propose: { key: k918, value: c3-1 } }
  - { at: 198.259536ms, client: c5, propose: { key: k1559, value: c5-1 } }
  - { at: 353.349004ms, client: c2, propose: { key: k1345, value: c2-2 } }
  - { at: 378.464746ms, client: c4, propose: { key: k1952, value: c4-2 } }
  - { at: 560.438698ms, client: c6, propose: { key: k135, value: c6-1 } }
  - { at: 581.03527ms, client: c6, propose: { key: k505, value: c6-2 } }
  - { at: 610.316596ms, client: c1, propose: { key: k776, value: c1-2 } }
  - { at: 703.016674ms, client: c1, propose: { key: k179, value: c1-3 } }
  - { at: 738.705142ms, client: c5, propose: { key: k1314, value: c5-2 } }
  - { at: 880.342959ms, client: c4, propose: { key: k137, value: c4-3 } }
  - { at: 904.561169ms, client: c2, propose: { key: k293, value: c2-3 } }
  - { at: 927.600663ms, client: c6, propose: { key: k792, value: c6-3 } }
  - { at: 928.10329ms, client: c2, propose: { key: k1087, value: c2-4 } }
  - { at: 1.04908135s, client: c4, propose: { key: k1981, value: c4-4 } }
  - { at: 1.059267649s, client: c2, propose: { key: k1249, value: c2-5 } }
  - { at: 1.122775827s, client: c2, propose: { key: k559, value: c2-6 } }
  - { at: 1.170517647s, client: c3, propose: { key: k602, value: c3-2 } }
  - { at: 1.380089092s, client: c1, propose: { key: k905, value: c1-4 } }
  - { at: 1.401724509s, client: c6, propose: { key: k1301, value: c6-4 } }
  - { at: 1.42869279s, client: c6, propose: { key: k81, value: c6-5 } }
  - { at: 1.43839315s, client: c3, propose: { key: k504, value: c3-3 } }
  - { at: 1.486148697s, client: c1, propose: { key: k986, value: c1-5 } }
  - { at: 1.569597438s, client: c3, propose: { key: k597, value: c3-4 } }
  - { at: 1.582003562s, client: c1, propose: { key: k668, value: c1-6 } }
  - { at: 1.582308493s, client: c6, propose: { key: k1501, value: c6-6 } }
  - { at: 1.593989053s, client: c1, propose: { key: k873, value: c1-7 } }
  - { at: 1.598632138s, client: c6, propose: { key: k1010, value: c6-7 } }
  - { at: 1.625355197s, client: c6, propose: { key: k1964, value: c6-8 } }
  - { at: 1.765728538s, client: c5, propose: { key: k178, value: c5-3 } }
  - { at: 1.781420598s, client: c6, propose: { key: k1212, value: c6-9 } }
  - { at: 1.7927913s, client: c2, propose: { key: k527, value: c2-7 } }
  - { at: 1.841376624s, client: c5, propose: { key: k1771, value: c5-4 } }
  - { at: 1.866595955s, client: c4, propose: { key: k590, value: c4-5 } }
  - { at: 1.868677837s, client: c1, propose: { key: k1280, value: c1-8 } }
  - { at: 1.959223591s, client: c2, propose: { key: k1923, value: c2-8 } }
  - { at: 1.967456718s, client: c2, propose: { key: k30, value: c2-9 } }
  - { at: 1.972611191s, client: c3, propose: { key: k167, value: c3-5 } }
  - { at: 2.162427541s, client: c6, propose: { key: k558, value: c6-10 } }
  - { at: 2.302176798s, client: c4, propose: { key: k1155, value: c4-6 } }
  - { at: 2.425525395s, client: c5, propose: { key: k1357, value: c5-5 } }
  - { at: 2.452898044s, client: c5, propose: { key: k1252, value: c5-6 } }
  - { at: 2.463917771s, client: c5, propose: { key: k460, value: c5-7 } }
  - { at: 2.500841712s, client: c4, propose: { key: k490, value: c4-7 } }
  - { at: 2.5114782s, client: c1, propose: { key: k1719, value: c1-9 } }
  - { at: 2.544835739s, client: c3, propose: { key: k1582, value: c3-6 } }
  - { at: 2.587753174s, client: c2, propose: { key: k160, value: c2-10 } }
  - { at: 2.666188494s, client: c2, propose: { key: k639, value: c2-11 } }
  - { at: 2.687484142s, client: c1, propose: { key: k923, value: c1-10 } }
  - { at: 2.687535354s, client: c3, propose: { key: k106, value: c3-7 } }
  - { at: 2.761491569s, client: c4, propose: { key: k696, value: c4-8 } }
  - { at: 2.792151117s, client: c5, propose: { key: k1896, value: c5-8 } }
  - { at: 2.831411037s, client: c1, propose: { key: k1898, value: c1-11 } }
  - { at: 2.875169992s, client: c4, propose: { key: k429, value: c4-9 } }
  - { at: 2.908256242s, client: c2, propose: { key: k897, value: c2-12 } }
  - { at: 2.945153211s, client: c5, propose: { key: k1443, value: c5-9 } }
  - { at: 2.949134291s, client: c2, propose: { key: k87, value: c2-13 } }
  - { at: 2.986666231s, client: c6, propose: { key: k1387, value: c6-11 } }
  - { at: 2.997663815s, client: c5, propose: { key: k254, value: c5-10 } }
  - { at: 3.000484s, client: c4, propose: { key: k642, value: c4-10 } }
  - { at: 3.103356831s, client: c1, propose: { key: k405, value: c1-12 } }
  - { at: 3.1467283s, client: c4, propose: { key: k1917, value: c4-11 } }
  - { at: 3.181093798s, client: c2, propose: { key: k454, value: c2-14 } }
  - { at: 3.223010387s, client: c1, propose: { key: k1014, value: c1-13 } }
  - { at: 3.294254566s, client: c1, propose: { key: k1370, value: c1-14 } }
  - { at: 3.329630935s, client: c6, propose: { key: k418, value: c6-12 } }
  - { at: 3.347273996s, client: c1, propose: { key: k964, value: c1-15 } }
  - { at: 3.393276598s, client: c4, propose: { key: k1212, value: c4-12 } }
  - { at: 3.517090315s, client: c4, propose: { key: k508, value: c4-13 } }
  - { at: 3.614985485s, client: c5, propose: { key: k289, value: c5-11 } }
  - { at: 3.680317126s, client: c5, propose: { key: k326, value: c5-12 } }
  - { at: 3.703534503s, client: c6, propose: { key: k550, value: c6-13 } }
  - { at: 3.710416944s, client: c6, propose: { key: k1944, value: c6-14 } }
  - { at: 3.727770676s, client: c4, propose: { key: k1279, value: c4-14 } }
  - { at: 3.794392471s, client: c6, propose: { key: k1441, value: c6-15 } }
  - { at: 3.83864277s, client: c1, propose: { key: k323, value: c1-16 } }
  - { at: 3.843078489s, client: c2, propose: { key: k735, value: c2-15 } }
  - { at: 3.879851855s, client: c6, propose: { key: k1610, value: c6-16 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [consensus]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
