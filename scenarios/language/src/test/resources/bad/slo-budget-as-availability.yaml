system: { protocol: toy }
workload: { timeout: 1s }
slo: { availability: 0.05% }
