system: { protocol: toy, nodes: "5" }
