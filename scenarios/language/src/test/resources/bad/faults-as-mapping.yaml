system: { protocol: toy, nodes: 5 }
faults: { at: 1s, crash: { target: n1 } }
