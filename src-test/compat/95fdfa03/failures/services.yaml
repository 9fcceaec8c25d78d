# services/requests-conserved is broken: on ingress → api, 2 requests were accepted, but only 1 were sent
# Run it: ./faultline replay min/services.yaml
# Nothing simpler that breaks the rule in the same way was found.
name: services-flaw-k04-handled-twice-minimal
semantics: 5
duration: 100ms
system: { protocol: services, nodes: 1, flaw: K04 }
workload: { clients: 1, rate: 5/s }
faults:
  - { at: 10ms, network: { duplicate: 50% } }
checks: [services/requests-conserved]
found: { check: services/requests-conserved, version: 0.1.0+95fdfa0, witness: [api-1 accepted a request] }

# Only the faults and the duration were shrunk; the system and its load stay.
