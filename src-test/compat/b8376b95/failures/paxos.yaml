# paxos/chosen-stays is broken: k1 = c4-1 in ballot 1.n1 was chosen, but c6-1 in ballot 1.n3 was proposed in a later
# ballot
# Run it: ./faultline run fz/paxos-flaw-p02-own-value/fuzz/paxos-chosen-stays-c0405b46/minimal.yaml
# Shrink further: ./faultline shrink fz/paxos-flaw-p02-own-value/fuzz/paxos-chosen-stays-c0405b46/minimal.yaml
name: paxos-flaw-p02-own-value-minimal
semantics: 7
seed: 126
duration: 77.911438ms
system: { protocol: paxos, config: { learners: [n1] }, flaw: P02 }
operations:
  - { at: 0s, client: c4, propose: { key: k1, value: c4-1 } }
  - { at: 73.411438ms, client: c6, propose: { key: k1, value: c6-1 } }
checks: [paxos/chosen-stays]
found:
  check: paxos/chosen-stays
  version: 1.0.0+b8376b9
  witness:
    - n1 proposed k1 = c4-1 in ballot 1.n1
    - n2 accepted k1 = c4-1 in ballot 1.n1
    - n3 proposed k1 = c6-1 in ballot 1.n3

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 12 steps, and perhaps not all of them; the search was cut short:
#    1       0.0 ms  c4  asks: propose k1 c4-1
#    2       1.0 ms  n1  ClientRequest from c4 arrives: was asked to propose k1 = c4-1, began ballot 1.n1 for k1
#    3       1.0 ms  n1  Prepare to itself arrives: promised ballot 1.n1 for k1, having accepted nothing
#    4       2.0 ms  n3  Prepare from n1 arrives: promised ballot 1.n1 for k1, having accepted nothing
#    5       3.5 ms  n1  Promise from n3 arrives: proposed k1 = c4-1 in ballot 1.n1
#    6       3.5 ms  n1  Accept to itself arrives: accepted k1 = c4-1 in ballot 1.n1
#    7       4.5 ms  n3  Accept from n1 arrives: accepted k1 = c4-1 in ballot 1.n1
#    8      73.4 ms  c6  asks: propose k1 c6-1
#    9      74.4 ms  n3  ClientRequest from c6 arrives: was asked to propose k1 = c6-1, began ballot 1.n3 for k1
#   10      74.4 ms  n3  Prepare to itself arrives: promised ballot 1.n3 for k1, having accepted c4-1 in ballot 1.n1
#   11      75.4 ms  n1  Prepare from n3 arrives: promised ballot 1.n3 for k1, having accepted c4-1 in ballot 1.n1
#   12      76.9 ms  n3  Promise from n1 arrives: proposed k1 = c6-1 in ballot 1.n3
