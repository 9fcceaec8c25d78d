# three-phase-commit/one-outcome is broken: T1.1 was committed at n2 and aborted at n3
# Run it: ./faultline replay min/three-phase-commit.yaml
# Make it smaller: ./faultline shrink min/three-phase-commit.yaml
name: three-phase-commit-flaw-t21-own-decision-minimal
seed: 468
duration: 301.5ms
system: { protocol: three-phase-commit, flaw: T21 }
network: { fifo: true, links: [{ from: n1, to: n3, latency: 5ms }] }
operations:
  - { at: 10ms, client: c1, update: { write: [k1, k2], value: v1 } }
faults:
  - { at: 19.000001ms, for: 9s, crash: { target: n1 } }
checks: [three-phase-commit/one-outcome]
found: { check: three-phase-commit/one-outcome, version: 0.1.0+587f5d9, witness: [n2 committed T1.1, n3 aborted T1.1] }

# What has to happen, in 37 steps, and perhaps not all of them; the search was cut short:
#    1       1.5 ms  n2     Heartbeat from n1 arrives
#    2       1.5 ms  n1     Heartbeat from n2 arrives
#    3       1.5 ms  n3     Heartbeat from n2 arrives
#    4       1.5 ms  n1     Heartbeat from n3 arrives
#    5       1.5 ms  n2     Heartbeat from n3 arrives
#    6       5.5 ms  n3     Heartbeat from n1 arrives
#    7      10.0 ms  c1     asks: update [] [k1, k2] v1
#    8      11.0 ms  n1     Submit from c1 arrives
#    9      12.0 ms  n2     Prepare from n1 arrives: is in doubt about 1 of its transactions, has 1 keys locked, voted
#                           to commit T1.1
#   10      13.5 ms  n1     Yes from n2 arrives
#   11      16.0 ms  n3     Prepare from n1 arrives: is in doubt about 1 of its transactions, has 1 keys locked, voted
#                           to commit T1.1
#   12      17.5 ms  n1     Yes from n3 arrives
#   13      18.5 ms  n2     PreCommit from n1 arrives: pre-committed T1.1
#   14      19.0 ms  fault  crash n1 for 282.499999ms
#   15      50.5 ms  n2     heartbeat fires
#   16      50.5 ms  n3     heartbeat fires
#   17      51.5 ms  n3     Heartbeat from n2 arrives
#   18      51.5 ms  n2     Heartbeat from n3 arrives
#   19     100.5 ms  n2     heartbeat fires
#   20     100.5 ms  n3     heartbeat fires
#   21     101.5 ms  n3     Heartbeat from n2 arrives
#   22     101.5 ms  n2     Heartbeat from n3 arrives
#   23     150.5 ms  n2     heartbeat fires
#   24     150.5 ms  n3     heartbeat fires
#   25     151.5 ms  n3     Heartbeat from n2 arrives
#   26     151.5 ms  n2     Heartbeat from n3 arrives
#   27     200.5 ms  n2     heartbeat fires
#   28     200.5 ms  n3     heartbeat fires
#   29     201.5 ms  n3     Heartbeat from n2 arrives
#   30     201.5 ms  n2     Heartbeat from n3 arrives
#   31     216.0 ms  n3     in doubt fires: voted to commit T1.1
#   32     250.5 ms  n2     heartbeat fires
#   33     250.5 ms  n3     heartbeat fires
#   34     251.5 ms  n3     Heartbeat from n2 arrives
#   35     251.5 ms  n2     Heartbeat from n3 arrives
#   36     300.5 ms  n2     heartbeat fires: takes n1 for dead, committed T1.1, is in doubt about 0 of its transactions,
#                           has 0 keys locked
#   37     300.5 ms  n3     heartbeat fires: takes n1 for dead, aborted T1.1, is in doubt about 0 of its transactions,
#                           has 0 keys locked
