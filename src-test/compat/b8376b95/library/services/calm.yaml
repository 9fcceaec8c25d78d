# yaml-language-server: $schema=../../scenario.schema.json
name: services-calm
about: A web tier calls an API, which calls a database, at low load and with no faults. Campaigns from it reach the autoscalers, stalled rollouts and alerts.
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
        progressDeadlineSeconds: 30
        autoscaler: { minReplicas: 2, maxReplicas: 4, busyThreads: 1 }
        endpoints:
          page: { cpu: 2ms, calls: [api] }
        edges:
          api: { timeout: 1s }
      api:
        replicas: 3
        resources: { requests: { cpu: 50m } }
        startupTime: 5s
        readinessProbe: {}
        livenessProbe: {}
        preStop: 5s
        progressDeadlineSeconds: 30
        autoscaler: { minReplicas: 3, maxReplicas: 6, cpuUtilization: 30 }
        disruptionBudget: { maxUnavailable: 1 }
        endpoints:
          order: { cpu: 5ms, calls: [db] }
        edges:
          db: { connections: 10, timeout: 500ms }
      db:
        replicas: 2
        database: { failover: 10s }
        podAntiAffinity: kubernetes.io/hostname
    monitoring:
      slo: 99.9%
      scrape_interval: 15s
      evaluation_interval: 15s
      alerts:
        HighErrorRatio: { above: 5%, window: 1m, for: 15s }
        ApiReplicasMissing: { metric: unavailable-replicas, service: api, for: 30s, severity: ticket }
workload: { clients: 1, rate: 5/s, timeout: 2s }
checks:
  - services
  - { availability: { atLeast: 100% } }
  - { latency: { p99: "< 100ms" } }
  - { falsePages: "<= 0" }
expect: pass
