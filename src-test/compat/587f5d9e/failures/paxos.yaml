# paxos/promises-grow is broken: n1 promised ballot 1.n1/2 and did not tell that it had accepted v1 in ballot 1.n1
# Run it: ./faultline replay min/paxos.yaml
# Make it smaller: ./faultline shrink min/paxos.yaml
name: paxos-flaw-p01-forgotten-promise-minimal
seed: 265
duration: 778.941ms
system: { protocol: paxos, nodes: 1, flaw: P01 }
operations:
  - { at: 27.1311ms, client: c1, propose: { key: k1, value: v1 } }
  - { at: 776.441ms, client: c2, propose: { key: k1, value: v2 } }
faults:
  - { at: 401.78605ms, for: 361.853275ms, crash: { target: n1 } }
checks: [paxos/promises-grow]
found:
  check: paxos/promises-grow
  version: 0.1.0+587f5d9
  witness:
    - n1 proposed k1 = v1 in ballot 1.n1
    - n1 accepted k1 = v1 in ballot 1.n1
    - "n1 promised ballot 1.n1/2 for k1, having accepted nothing"

# What has to happen, in 12 steps, and perhaps not all of them; the search was cut short:
#    1      27.1 ms  c1     asks: propose k1 v1
#    2      28.1 ms  n1     ClientRequest from c1 arrives: was asked to propose k1 = v1, began ballot 1.n1 for k1
#    3      28.1 ms  n1     Prepare to itself arrives: promised ballot 1.n1 for k1, having accepted nothing
#    4      28.6 ms  n1     Promise to itself arrives: proposed k1 = v1 in ballot 1.n1
#    5      28.6 ms  n1     Accept to itself arrives: accepted k1 = v1 in ballot 1.n1
#    6      29.1 ms  n1     Accepted to itself arrives: counted that k1 is decided: v1 in ballot 1.n1
#    7      30.1 ms  c1     Answer from n1 arrives: proposed k1 = v1 and was told that it is v1
#    8     401.8 ms  fault  crash n1 for 361.853275ms
#    9     763.6 ms  n1     starts again: started with what its disk knew of 1 keys
#   10     776.4 ms  c2     asks: propose k1 v2
#   11     777.4 ms  n1     ClientRequest from c2 arrives: was asked to propose k1 = v2, began ballot 1.n1/2 for k1
#   12     777.4 ms  n1     Prepare to itself arrives: promised ballot 1.n1/2 for k1, having accepted nothing
