system: { protocol: toy, nodes: 5 }
workload: { service: kv }
checks: [toy/one-leadr]
