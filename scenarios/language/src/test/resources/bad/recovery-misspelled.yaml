system: { protocol: toy, nodes: 3 }
recovery: cor
