system: { protocol: toy, nodes: 5 }
workload: { service: kv }
checks: [{ availabilty: { atLeast: 95% } }]
