# consensus/chosen-stays is broken: k1 = v1 in ballot 1.n1 was chosen, and yet v2 in ballot 1.n1/2 was issued
# Run it: ./faultline replay min/consensus.yaml
# Make it smaller: ./faultline shrink min/consensus.yaml
name: consensus-flaw-p02-own-value-minimal
seed: 735
duration: 34.38719ms
system: { protocol: consensus, nodes: 1, flaw: P02 }
operations:
  - { at: 120.823us, client: c1, propose: { key: k1, value: v1 } }
  - { at: 31.88719ms, client: c2, propose: { key: k1, value: v2 } }
faults:
  - { at: 5.887945ms, for: 22.848798ms, crash: { target: n1 } }
checks: [consensus/chosen-stays]
found:
  check: consensus/chosen-stays
  version: 0.1.0+587f5d9
  witness:
    - n1 proposed k1 = v1 in ballot 1.n1
    - n1 accepted k1 = v1 in ballot 1.n1
    - n1 proposed k1 = v2 in ballot 1.n1/2

# What has to happen, in 13 steps, and perhaps not all of them; the search was cut short:
#    1       0.1 ms  c1     asks: propose k1 v1
#    2       1.1 ms  n1     WithClient from c1 arrives: was asked to propose k1 = v1, began ballot 1.n1 for k1
#    3       1.1 ms  n1     AskGroup to itself arrives: promised ballot 1.n1 for k1, having accepted nothing, has group
#                           1's votes for ballot 1.n1 of k1: n1
#    4       1.6 ms  n1     GroupVote to itself arrives: proposed k1 = v1 in ballot 1.n1
#    5       1.6 ms  n1     AskGroup to itself arrives: accepted k1 = v1 in ballot 1.n1, has group 1's votes for k1 = v1
#                           in ballot 1.n1: n1
#    6       2.1 ms  n1     GroupVote to itself arrives: has the votes of enough groups: k1 = v1 in ballot 1.n1, counted
#                           that k1 is decided: v1 in ballot 1.n1
#    7       2.1 ms  n1     TellGroup to itself arrives
#    8       5.9 ms  fault  crash n1 for 22.848798ms
#    9      28.7 ms  n1     starts again: started with what its disk knew of 1 keys
#   10      31.9 ms  c2     asks: propose k1 v2
#   11      32.9 ms  n1     WithClient from c2 arrives: was asked to propose k1 = v2, began ballot 1.n1/2 for k1
#   12      32.9 ms  n1     AskGroup to itself arrives: promised ballot 1.n1/2 for k1, having accepted v1 in ballot
#                           1.n1, has group 1's votes for ballot 1.n1/2 of k1: n1
#   13      33.4 ms  n1     GroupVote to itself arrives: proposed k1 = v2 in ballot 1.n1/2
