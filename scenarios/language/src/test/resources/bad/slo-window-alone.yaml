system: { protocol: toy }
workload: { timeout: 1s }
slo: { window: 7d, latency: 300ms }
