system: { protocol: toy }
fuzz: { nodes: { between: [7, 3] } }
