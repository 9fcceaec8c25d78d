# raft/leader-completeness is broken: entry 1 of term 1 was committed, and the later leader n4 does not have it
# Run it: ./faultline replay min/raft.yaml
# Make it smaller: ./faultline shrink min/raft.yaml
name: raft-flaw-r06-duplicate-vote-minimal
seed: 412
duration: 330.779404ms
system: { protocol: raft, nodes: 5, flaw: R06 }
network: { duplicate: 20% }
faults:
  - { at: 45.986904ms, for: 93.2880845s, partition: { split: [n1, n4] } }
checks: [raft/leader-completeness]
found:
  check: raft/leader-completeness
  version: 0.1.0+587f5d9
  witness: [n2 became leader of term 1, n2 committed entry 1 of term 1 in term 1, n4 became leader of term 2]

# What has to happen, in 16 steps, and perhaps not all of them; the search was cut short:
#    1      46.0 ms  fault  partition n1 n4 | others for 284.7925ms
#    2     165.5 ms  n1     election timeout fires: stood for election in term 1, voted for n1 in term 1
#    3     167.0 ms  n4     RequestVote from n1 arrives: became a follower in term 1, voted for n1 in term 1
#    4     259.1 ms  n2     election timeout fires: stood for election in term 1, voted for n2 in term 1
#    5     260.6 ms  n3     RequestVote from n2 arrives: became a follower in term 1, voted for n2 in term 1
#    6     262.1 ms  n2     Vote from n3 arrives
#    7     262.1 ms  n2     Vote from n3 arrives: became leader of term 1, appended entry 1 of term 1: no-op
#    8     263.1 ms  n3     AppendEntries from n2 arrives: appended entry 1 of term 1: no-op
#    9     263.1 ms  n5     AppendEntries from n2 arrives: became a follower in term 1, appended entry 1 of term 1:
#                           no-op
#   10     264.6 ms  n2     AppendAccepted from n3 arrives: as leader of term 1 learned that n3 has entry 1
#   11     264.6 ms  n2     AppendAccepted from n3 arrives
#   12     264.6 ms  n2     AppendAccepted from n5 arrives: as leader of term 1 learned that n5 has entry 1, committed
#                           entry 1 of term 1 in term 1, applied entry 1 of term 1: no-op
#   13     326.8 ms  n4     election timeout fires: stood for election in term 2, voted for n4 in term 2
#   14     328.3 ms  n1     RequestVote from n4 arrives: became a follower in term 2, voted for n4 in term 2
#   15     329.8 ms  n4     Vote from n1 arrives
#   16     329.8 ms  n4     Vote from n1 arrives: became leader of term 2, appended entry 1 of term 2: no-op
