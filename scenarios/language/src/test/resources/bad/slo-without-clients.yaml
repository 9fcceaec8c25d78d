system: { protocol: toy }
slo: { availability: 99.9% }
