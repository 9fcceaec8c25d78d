# two-phase-commit/one-outcome is broken: T1.1 was committed at n1 and aborted at n2
# Run it: ./faultline replay min/two-phase-commit.yaml
# Make it smaller: ./faultline shrink min/two-phase-commit.yaml
name: two-phase-commit-flaw-t03-impatient-minimal
seed: 567
duration: 104ms
system: { protocol: two-phase-commit, nodes: 2, flaw: T03 }
operations:
  - { at: 1ms, client: c1, update: { write: [k2], value: v1 } }
faults:
  - { at: 0s, drop: { from: n1, to: n2, message: Decision, count: 1 } }
checks: [two-phase-commit/one-outcome]
found:
  check: two-phase-commit/one-outcome
  version: 0.1.0+587f5d9
  witness: [n1 became coordinator, n1 decided to commit T1.1, n2 aborted T1.1]

# What has to happen, in 7 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  drop Decision n1 → n2
#    2       0.5 ms  n1     has on its disk what it wrote before: became coordinator
#    3       1.0 ms  c1     asks: update [] [k2] v1
#    4       2.0 ms  n1     Submit from c1 arrives
#    5       3.0 ms  n2     Prepare from n1 arrives: is in doubt about 1 of its transactions, has 1 keys locked, voted
#                           to commit T1.1
#    6       4.5 ms  n1     Yes from n2 arrives: recorded the decision to commit T1.1, decided to commit T1.1
#    7     103.0 ms  n2     in doubt fires: aborted T1.1
