system: { protocol: toy, nodes: 5 }
network: { burst: { good: 1s, loss: 50% } }
