system: { protocol: toy }
workload: { rate: 10/s }
checks: [{ errorBudget: "< 10%" }]
