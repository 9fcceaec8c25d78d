system: { protocol: toy }
workload: { timeout: 1s }
slo: { latency: { p99: 300ms } }
