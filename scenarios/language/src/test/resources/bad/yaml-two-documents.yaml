system: { protocol: toy, nodes: 5 }
---
system: { protocol: toy, nodes: 5 }
