# yaml-language-server: $schema=../../scenario.schema.json
name: services-restart-herd-cured
about: The crash of restart-herd, with a random delay before each pod loads its policies. The database serves a few at a time.
seed: 1
duration: 3m
system:
  protocol: services
  nodes: 4
  config:
    services:
      control:
        replicas: 12
        # The process adds the jitter that the kubelet's back-off lacks.
        startupTime: 2s..20s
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
checks: [services, { timeToRecover: "< 40s" }, { availability: { atLeast: 80% } }]
expect: pass
