system: { protocol: toy, nodes: 5 }
clocks: { drift: -5ppm }
