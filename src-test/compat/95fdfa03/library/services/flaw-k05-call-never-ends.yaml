# yaml-language-server: $schema=../../scenario.schema.json
name: services-flaw-k05-call-never-ends
about: A pod dies during a call, and the caller neither fails the call nor releases its thread.
seed: 1
duration: 40s
system:
  protocol: services
  nodes: 1
  flaw: K05
  config:
    services:
      api: { replicas: 1, endpoints: { get: { wait: 500ms } } }
workload: { clients: 1, rate: 5/s, timeout: 1s }
faults:
  - { at: 5s, for: 0s, kill: { target: api } }
expect: { violation: services/requests-conserved }
