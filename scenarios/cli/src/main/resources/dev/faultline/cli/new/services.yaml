# Three tiers on Kubernetes, with a rollout, a dead host and an SLO.
#   run it      ${command} run ${file}
#   every key   ${command} show ${file} --effective
name: ${name}
about: A web tier, an API and a database go through a rollout and lose a host.
seed: 1                    # same seed, same run
duration: 6m               # of virtual time; a fault-free recovery phase follows

system:
  protocol: services
  nodes: 4                 # the hosts h1 to h4
  config:
    services:
      web:                 # no service calls it, so the clients do
        replicas: 4        # the pods web-1 to web-4
        resources: { requests: { cpu: 250m, memory: 256Mi } }
        preStop: 5s        # keeps serving until the callers know that the pod is leaving
        endpoints:
          page: { cpu: 2ms, calls: [api] }
        edges:
          api: { timeout: 1s }
      api:
        replicas: 4
        resources: { requests: { cpu: 500m, memory: 512Mi }, limits: { cpu: 1 } }
        startupTime: 10s
        readinessProbe: { periodSeconds: 5 }
        preStop: 5s        # without it, the rollout loses requests
        endpoints:
          order:
            cpu: { lognormal: { median: 3ms, p99: 15ms } }
            calls: [db]
        edges:
          db: { connections: 10, timeout: 500ms }
      db:
        replicas: 2        # a primary and a standby
        database: { maxConnections: 100, failover: 30s }
        podAntiAffinity: kubernetes.io/hostname
    monitoring:
      scrape_interval: 15s
      evaluation_interval: 15s
      slo: 99.99%          # pages when the error budget burns too fast

workload:
  clients: 2               # c1 and c2
  rate: 20/s               # of all clients together
  timeout: 2s

faults:                    # '${command} list faults' names them all
  - { id: deploy, at: 30s, rollout: { target: api } }
  - { id: dead-host, at: 150s, crash: { target: h4 } }

checks:                    # '${command} list checks' names them all
  - { service: { name: web, availability: ">= 90%" } }
  - { service: { name: api, readyPods: ">= 2" } }
  - { edge: { from: api, to: db, p99: "< 50ms" } }
  - { timeToPage: { fault: dead-host, within: "< 2m" } }
  - { falsePages: "< 1" }
expect: pass
