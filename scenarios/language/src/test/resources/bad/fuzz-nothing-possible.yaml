system: { protocol: toy }
fuzz: { nodes: { oneOf: [] } }
