# The head forwards an update, loses it in a crash, and restarts before the master notices. It then
# gives the same sequence number to another update, which its successor takes for a duplicate.
name: chain-forward-before-sync
seed: 4 # One with which the crash loses the unsynced record.
duration: 3s
system: { protocol: chain, nodes: { servers: 3, masters: 1 }, flaw: forward-before-sync }
disk: { sync: 5ms }
operations:
  - { at: 1s, client: c1, put: { key: k1, value: first } }
  - { at: 1200ms, client: c2, put: { key: k1, value: second } }
faults:
  - { at: 1003ms, for: 100ms, crash: { target: n1 } }
expect: { violation: chain/one-history }
