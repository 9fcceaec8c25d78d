name: services
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: d298fdfb63de42f4, generated: true }
semantics: 8
seed: 1
duration: 60s
system:
  protocol: services
  nodes: 3
  spares: 0
  config:
    services:
      db:
        replicas: 2
        endpoints: { default: { cpu: 1ms, errors: 0%, wait: 0s } }
        edges: {}
        cache: false
        database: { maxConnections: 100, idleTimeout: 600s, failover: 10s }
        threads: 200
        queue: 1000
        parallelism: unlimited
        startupTime: 0s
        onSigterm: drain
        resources: { requests: {}, limits: {} }
        startupProbe: false
        readinessProbe: false
        livenessProbe: false
        preStop: 0s
        terminationGracePeriodSeconds: 30
        imagePullPolicy: IfNotPresent
        tolerationSeconds: 300
        statefulSet: false
        strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% }, canary: false }
        minReadySeconds: 0
        progressDeadlineSeconds: 600
      web:
        replicas: 2
        endpoints: { page: { cpu: 2ms, errors: 0%, wait: 0s, calls: [db] } }
        edges:
          db:
            policy: random
            timeout: 500ms
            connections: unlimited
            minConnections: 0
            keepAlive: false
            http2: false
            mesh: false
            outlierDetection: false
            retries: false
            hedging: false
            budget: false
            throttle: false
            breaker: false
            propagateDeadline: false
            deadlineMargin: 0s
        cache: false
        database: false
        threads: 200
        queue: 1000
        parallelism: unlimited
        startupTime: 0s
        onSigterm: drain
        resources: { requests: {}, limits: {} }
        startupProbe: false
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 10
          timeoutSeconds: 1
          failureThreshold: 3
          successThreshold: 1
        livenessProbe: false
        preStop: 0s
        terminationGracePeriodSeconds: 30
        imagePullPolicy: IfNotPresent
        tolerationSeconds: 300
        statefulSet: false
        strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% }, canary: false }
        minReadySeconds: 0
        progressDeadlineSeconds: 600
    routes: {}
    ingress: { routes: {}, edges: {}, via: endpoints, registrationDelay: 0s }
    cluster:
      hostCpu: 4
      hostMemory: 16Gi
      maxPods: 110
      endpointPropagation: 100ms..2s
      watchDelay: 50ms
      nodeMonitorGracePeriod: 50s
      imagePullTime: 1s
      autoscaler: false
    monitoring:
      scrape_interval: 60s
      evaluation_interval: 60s
      slo: 99.9%
      alerts:
        HighErrorRatio:
          metric: error-ratio
          service: ingress
          above: 5%
          window: 120s
          for: 0s
          keep_firing_for: 0s
          severity: page
    traceSampling: 10%
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: ingress
  clients: 1
  open: unlimited
  rate: 1/s
  keys: { count: 16, distribution: uniform }
  mix: { visit: 100% }
  timeout: 2s
faults:
  - { id: crash-12s, at: 12s, for: 12s, crash: { target: db-1 } }
  - { id: partition-36s, at: 36s, for: 6s, partition: { isolate: h2 } }
  - { id: slow-48s, at: 48s, for: 6s, slow: { target: h2, factor: 5x, by: 0s } }
checks: [services]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
