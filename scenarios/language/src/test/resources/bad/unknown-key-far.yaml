system: { protocol: toy, nodes: 5 }
weather: rainy
