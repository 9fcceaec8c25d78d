# two-phase-commit/one-outcome is broken: the transaction T1.1 was committed on n1, but aborted on n3
# Run it: ./faultline replay f/two-phase-commit.yaml
# Shrink further: ./faultline shrink f/two-phase-commit.yaml
name: two-phase-commit-flaw-t02-told-early-minimal
semantics: 8
seed: 541
duration: 106ms
system: { protocol: two-phase-commit, flaw: T02 }
operations:
  - { at: 1ms, client: c1, update: { write: [k2], value: v1 } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Decision, count: 1 } }
  - { at: 4.51ms, for: 5ms, crash: { target: n1 } }
checks: [two-phase-commit/one-outcome]
found:
  check: two-phase-commit/one-outcome
  version: 1.1.0+50d419b
  witness: [n1 became coordinator, n3 aborted T1.1]

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 11 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  drop Decision n1 → n3
#    2       0.5 ms  n1     has on its disk what it wrote before: became coordinator
#    3       1.0 ms  c1     asks: update [] [k2] v1
#    4       2.0 ms  n1     Submit from c1 arrives
#    5       3.0 ms  n3     Prepare from n1 arrives: is in doubt about 1 of its transactions, has 1 keys locked, voted
#                           to commit T1.1
#    6       4.5 ms  n1     Yes from n3 arrives: decided to commit T1.1
#    7       4.5 ms  fault  crash n1 for 5ms
#    8      10.0 ms  n1     has on its disk what it wrote before: became coordinator again, in life 2
#    9     103.0 ms  n3     in doubt fires
#   10     104.0 ms  n1     Inquiry from n3 arrives
#   11     105.0 ms  n3     Decision from n1 arrives: aborted T1.1, is in doubt about 0 of its transactions, has 0 keys
#                           locked
# Faultline's checksum of the lines above: 417a8a81
