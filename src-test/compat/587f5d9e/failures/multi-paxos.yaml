# multi-paxos/chosen-by-quorum is broken: n2 takes slot 1 for chosen under ballot 1.n2, which only [n2, n1 with disk
# 4952499566298104999] accepted
# Run it: ./faultline replay min/multi-paxos.yaml
# Make it smaller: ./faultline shrink min/multi-paxos.yaml
name: multi-paxos-flaw-p08-lost-disk-minimal
seed: 890
duration: 244.0994ms
system: { protocol: multi-paxos, nodes: 2, flaw: P08 }
operations:
  - { at: 39.5994ms, client: c1, cas: { key: k3, expected: c7-43, value: c7-48 } }
faults:
  - { at: 1.306695ms, for: 62.5ms, wipe: { target: n1 } }
checks: [multi-paxos/chosen-by-quorum]
found:
  check: multi-paxos/chosen-by-quorum
  version: 0.1.0+587f5d9
  witness: ["n2 knows that slot 1 is chosen: asked to change k3 from c7-43 to c7-48"]

# What has to happen, in 11 steps, and perhaps not all of them; the search was cut short:
#    1       1.3 ms  fault  wipe n1 for 62.5ms
#    2      39.6 ms  c1     asks: cas k3 c7-43 c7-48
#    3      63.8 ms  n1     starts again: started with a blank disk
#    4     232.4 ms  n2     election timeout fires: stood for election with ballot 1.n2, promised to accept nothing
#                           below ballot 1.n2
#    5     233.9 ms  n1     Prepare from n2 arrives: became a follower of ballot 1.n2, promised to accept nothing below
#                           ballot 1.n2
#    6     235.4 ms  n2     Promise from n1 arrives: became leader with ballot 1.n2, from slot 1 on
#    7     236.4 ms  n1     Accept from n2 arrives
#    8     239.6 ms  c1     retry fires
#    9     240.6 ms  n2     ClientRequest from c1 arrives: proposed for slot 1 under ballot 1.n2: asked to change k3
#                           from c7-43 to c7-48, accepted for slot 1 under ballot 1.n2: asked to change k3 from c7-43 to
#                           c7-48
#   10     241.6 ms  n1     Accept from n2 arrives: accepted for slot 1 under ballot 1.n2: asked to change k3 from c7-43
#                           to c7-48
#   11     243.1 ms  n2     Accepted from n1 arrives: knows that slot 1 is chosen: asked to change k3 from c7-43 to
#                           c7-48, executed slot 1: asked to change k3 from c7-43 to c7-48, acknowledged command 1 of
#                           c1, slot 1
