# yaml-language-server: $schema=../../scenario.schema.json
name: services-zone-loss-during-rollout
about: API servers call a cache and a database, and a zone dies during a rollout.
duration: 10m
system:
  protocol: services
  nodes: 6
  config:
    services:
      api:
        replicas: 6
        resources: { requests: { cpu: 500m, memory: 512Mi }, limits: { cpu: 1 } }
        startupTime: 10s
        readinessProbe: { periodSeconds: 5 }
        preStop: 5s
        endpoints:
          order:
            cpu: { lognormal: { median: 3ms, p99: 15ms } }
            calls:
              - { call: cache, optional: true }
              - db
        edges:
          cache: { timeout: 100ms }
          db: { connections: 10, timeout: 500ms }
      cache:
        replicas: 3
      db:
        replicas: 2
        database: { maxConnections: 100, failover: 30s }
        podAntiAffinity: topology.kubernetes.io/zone
    monitoring:
      slo: 99.9%
      alerts:
        HighErrorRatio: { metric: error-ratio, above: 2%, window: 5m, for: 1m }
network: { zones: [a, b, c] }
workload: { clients: 2, rate: 100/s, timeout: 2s }
faults:
  - { at: 60s, rollout: { target: api } }
  - { at: 70s, crash: { target: a } }
checks:
  - services
  - { timeToPage: "< 5m" }
  - { edge: { from: api, to: db, p99: "< 50ms" } }
  - { timeToRecover: "< 70s" }
