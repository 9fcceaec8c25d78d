system: { protocol: toy, nodes: 5 }
seed: 18446744073709551616
