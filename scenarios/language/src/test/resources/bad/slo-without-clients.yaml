system: { protocol: toy }
slo: 99.9%
