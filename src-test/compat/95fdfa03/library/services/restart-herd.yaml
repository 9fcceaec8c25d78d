# yaml-language-server: $schema=../../scenario.schema.json
name: services-restart-herd
about: All pods crash at once and reload their policies from one database. Every load times out, and the back-off keeps the crash loops in step.
seed: 1
duration: 3m
system:
  protocol: services
  nodes: 4
  config:
    services:
      control:
        replicas: 12
        # The kubelet's back-off has no jitter, so the pods always start together.
        startupTime: 2s
        onStart: load
        readinessProbe: { periodSeconds: 2 }
        endpoints:
          check: {}
          load: { calls: [db] }
        edges: { db: { timeout: 3s } }
      db:
        # One load takes 0.5 s; twelve share the core and take 6 s each.
        resources: { limits: { cpu: 1 } }
        endpoints: { policies: { cpu: 500ms } }
    ingress: { routes: { control/check: 100% } }
    recoverWithin: 60s
workload: { clients: 2, rate: 10/s, timeout: 2s }
faults:
  - { at: 20s, for: 1s, kill: { target: control } }
checks: [services]
expect: { violation: liveness }
