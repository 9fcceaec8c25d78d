system: { protocol: toy }
workload: { timeout: 1s }
slo: { availability: 99.9%, window: 1mo }
