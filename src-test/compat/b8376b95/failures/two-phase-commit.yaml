# two-phase-commit/one-outcome is broken: the transaction T1.1 was committed on n1, but aborted on n3
# Run it: ./faultline run fz/two-phase-commit-flaw-t03-impatient/fuzz/two-phase-commit-one-outcome-c6f27143/minimal.yaml
# Shrink further: ./faultline shrink fz/two-phase-commit-flaw-t03-impatient/fuzz/two-phase-commit-one-outcome-c6f27143/minimal.yaml
name: two-phase-commit-flaw-t03-impatient-minimal
semantics: 7
seed: 892
duration: 104ms
system: { protocol: two-phase-commit, flaw: T03 }
operations:
  - { at: 1ms, client: c1, update: { write: [k2], value: v1 } }
faults:
  - { at: 0s, drop: { from: n1, to: n3, message: Decision, count: 1 } }
checks: [two-phase-commit/one-outcome]
found:
  check: two-phase-commit/one-outcome
  version: 1.0.0+b8376b9
  witness: [n1 became coordinator, n1 decided to commit T1.1, n3 aborted T1.1]

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 7 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  fault  drop Decision n1 → n3
#    2       0.5 ms  n1     has on its disk what it wrote before: became coordinator
#    3       1.0 ms  c1     asks: update [] [k2] v1
#    4       2.0 ms  n1     Submit from c1 arrives
#    5       3.0 ms  n3     Prepare from n1 arrives: is in doubt about 1 of its transactions, has 1 keys locked, voted
#                           to commit T1.1
#    6       4.5 ms  n1     Yes from n3 arrives: recorded the decision to commit T1.1, decided to commit T1.1
#    7     103.0 ms  n3     in doubt fires: aborted T1.1
