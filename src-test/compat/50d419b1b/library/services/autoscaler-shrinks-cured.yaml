# yaml-language-server: $schema=../../scenario.schema.json
name: services-autoscaler-shrinks-cured
about: The slow network of autoscaler-shrinks, with an autoscaler that also measures busy threads. It adds pods.
seed: 1
duration: 5m
system:
  protocol: services
  nodes: 3
  config:
    services:
      web:
        replicas: 6
        resources: { requests: { cpu: 250m } }
        threads: 20
        queue: 40
        preStop: 3s
        autoscaler:
          minReplicas: 2
          maxReplicas: 24
          cpuUtilization: 50
          # The higher of the two recommendations applies.
          busyThreads: 10
          # The default of 300 s only delays the first step down.
          behavior: { scaleDown: { stabilizationWindowSeconds: 60 } }
        endpoints: { page: { cpu: 3.6ms, calls: [db] } }
      db: {}
workload: { clients: 2, rate: 200/s, timeout: 5s }
faults:
  - { at: 30s, for: 4m, network: { from: db, to: web, latency: 1s } }
checks: [services, { availability: { atLeast: 90% } }]
# The autoscaler reads busy threads directly. In Kubernetes it waits for a scrape, and adds the pods later.
diagnostics: { ignore: [services/custom-metric] }
expect: pass
