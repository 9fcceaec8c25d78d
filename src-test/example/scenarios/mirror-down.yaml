about: One mirror is down for a second. It catches up soon after, and the other keeps up.
duration: 3s
system: { protocol: mirror, nodes: 3 }
workload: { service: register, clients: 3, rate: 100/s, timeout: 500ms }
faults:
  - { at: 1s, for: 1s, crash: { target: n3 } }
checks:
  - linearizable
  - mirror
  - figure: { mirrorLag: "< 100ms", of: n2 }
  - figure: { mirrorLag: { above: 500ms, below: 1200ms }, of: n3 }
