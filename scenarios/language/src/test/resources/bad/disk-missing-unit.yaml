system: { protocol: toy, nodes: 5 }
disk: { sync: 2 }
