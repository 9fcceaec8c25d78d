# yaml-language-server: $schema=../../scenario.schema.json
name: services-calm
about: A web tier calls an API, which calls a database, at low load and with no faults.
seed: 1
duration: 2m
system:
  protocol: services
  nodes: 4
  config:
    services:
      web:
        replicas: 2
        readinessProbe: {}
        preStop: 5s
        endpoints:
          page: { cpu: 2ms, calls: [api] }
        edges:
          api: { timeout: 1s }
      api:
        replicas: 3
        startupTime: 5s
        readinessProbe: {}
        livenessProbe: {}
        preStop: 5s
        disruptionBudget: { maxUnavailable: 1 }
        endpoints:
          order: { cpu: 5ms, calls: [db] }
        edges:
          db: { connections: 10, timeout: 500ms }
      db:
        replicas: 2
        database: { failover: 10s }
        podAntiAffinity: kubernetes.io/hostname
workload: { clients: 1, rate: 5/s, timeout: 2s }
checks: [services, { availability: { atLeast: 99.9% } }, { latency: { p99: "< 100ms" } }]
expect: pass
