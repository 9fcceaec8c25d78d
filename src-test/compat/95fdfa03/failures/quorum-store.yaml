# quorum-store/no-resurrection is broken: the deleted value of account came back after its tombstone was purged
# Run it: ./faultline replay min/quorum-store.yaml
# Shrink further: ./faultline shrink min/quorum-store.yaml
name: quorum-store-flaw-a13-early-tombstone-purge-minimal
semantics: 5
duration: 3.514240959s
system:
  protocol: quorum-store
  config: { readConsistency: QUORUM, writeConsistency: QUORUM, repairInterval: 1s, hinted_handoff_enabled: false }
  flaw: A13
operations:
  - { at: 100ms, client: c1, put: { key: account, value: open } }
  - { at: 1s, client: c1, delete: { key: account } }
faults:
  - { at: 500ms, for: 3s, partition: [[n1, n2, c1], [n3]] }
checks: [quorum-store/no-resurrection]
found:
  check: quorum-store/no-resurrection
  version: 0.1.0+95fdfa0
  witness: ["n1 merged [put open] from n3 into account, giving [put open]"]

# What has to happen, in 19 steps, and perhaps not all of them; the search was cut short:
#    1     100.0 ms  c1     asks: put account open
#    2     101.0 ms  n3     ClientWrite from c1 arrives
#    3     101.0 ms  n3     ReplicaWrite to itself arrives: updated account by write
#    4     102.0 ms  n2     ReplicaWrite from n3 arrives: updated account by write
#    5     103.0 ms  n3     WriteAck from n2 arrives: acknowledged 'put open' on account
#    6     104.0 ms  c1     ClientReply from n3 arrives: put account = open
#    7     500.0 ms  fault  partition n1 n2 c1 | n3 for 3s
#    8    1000.0 ms  c1     asks: delete account
#    9    1300.0 ms  c1     heartbeat fires: failed over to n1 for account
#   10    1301.0 ms  n1     ClientWrite from c1 arrives
#   11    1301.0 ms  n1     ReplicaWrite to itself arrives: updated account by write
#   12    1302.0 ms  n2     ReplicaWrite from n1 arrives: updated account by write
#   13    1303.0 ms  n1     WriteAck from n2 arrives: acknowledged 'delete' on account
#   14    1304.0 ms  c1     ClientReply from n1 arrives: deleted account
#   15    1511.2 ms  n1     anti-entropy fires: purged the tombstone of account
#   16    1681.0 ms  n2     gossip fires: purged the tombstone of account
#   17    3511.2 ms  n1     anti-entropy fires
#   18    3512.2 ms  n3     RepairRequest from n1 arrives: streamed 1050 bytes to n1
#   19    3513.2 ms  n1     Chunk from n3 arrives: merged [put open] from n3 into account, giving [put open], updated
#                           account by anti entropy
