# availability is broken: 88.23% of 68 operations succeeded (longest outage 2.000322s..2.252169s), expected at least 99%
# Run it: ./faultline replay missed-gate-minimal.yaml
name: missed-gate-minimal
semantics: 8
duration: 4s
system: { protocol: raft }
workload: { clients: 4, open: unlimited, rate: 20/s, timeout: 100ms }
faults:
  - { at: 2s, for: 1s, crash: { target: leader } }
checks:
  - { availability: { atLeast: 99% } }
found:
  check: availability
  version: 1.1.0+50d419b
  witness: ["88.23% of 68 operations succeeded (longest outage 2.000322s..2.252169s), expected at least 99%"]

# The gate judges this system under this load, so only faults can be removed.
# Faultline's checksum of the lines above: 641c4a06
