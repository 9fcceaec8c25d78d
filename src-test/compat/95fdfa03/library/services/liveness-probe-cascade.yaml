# yaml-language-server: $schema=../../scenario.schema.json
name: services-liveness-probe-cascade
about: The liveness probe waits in the request queue, so the loss of one pod overloads the others and restarts them in turn. The scenario passes as written; fuzz finds the fault that starts the cascade.
seed: 1
duration: 1m
system:
  protocol: services
  nodes: 3
  config:
    services:
      api:
        # Each pod serves 5 requests per second: three carry the load, and two do not.
        replicas: 3
        threads: 1
        startupTime: { uniform: 10s..40s }
        readinessProbe: { periodSeconds: 2 }
        livenessProbe: { endpoint: health, initialDelaySeconds: 40, periodSeconds: 5 }
        endpoints:
          get: { wait: 200ms }
          health: { cpu: 1ms }
    ingress:
      routes: { api/get: 100% }
      edges:
        api: { policy: round-robin }
workload: { clients: 1, rate: 12/s, timeout: 2s }
checks: [services]
expect: pass
