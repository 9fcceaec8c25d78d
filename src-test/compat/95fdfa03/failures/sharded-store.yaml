# sharded-store/data-intact is broken: n1 has nothing instead of 'c1-31' in row k77, column a of shard 6
# Run it: ./faultline replay min/sharded-store.yaml
# Shrink further: ./faultline shrink min/sharded-store.yaml
name: sharded-store-flaw-h03-empty-new-owner-minimal
semantics: 5
duration: 1.006s
system:
  protocol: sharded-store
  nodes: { servers: 4, directory: 1, caches: 0 }
  spares: 1
  config: { partitioning: hash, shards: 20, replicas: 1 }
  flaw: H03
workload: { clients: 2, rate: 100/s, keys: { count: 100, distribution: uniform } }
operations:
  - { at: 471.40991ms, client: c1, put: { key: k79, column: b, value: c1-28 } }
  - { at: 473.817699ms, client: c1, delete: { key: k21, column: b } }
  - { at: 495.316254ms, client: c1, get: { key: k97, column: b } }
  - { at: 495.715433ms, client: c1, put: { key: k77, column: a, value: c1-31 } }
  - { at: 503.721763ms, client: c2, put: { key: k93, column: a, value: c2-21 } }
  - { at: 520.84697ms, client: c2, cas: { key: k68, column: a, expected: none, value: c2-22 } }
faults:
  - { at: 1s, add: { target: n5, learner: false } }
checks: [sharded-store/data-intact]
found:
  check: sharded-store/data-intact
  version: 0.1.0+95fdfa0
  witness: [d1 became leader of term 1, "n1 holds 0 cells of shard 6 v2 [#40000000, #4ccccccc) on [n1]"]

# What has to happen, in 28 steps, and perhaps not all of them; the search was cut short:
#    1       0.5 ms  n1     has on its disk what it wrote before: became leader of [n1] in term 1
#    2       0.5 ms  n2     has on its disk what it wrote before: became leader of [n2] in term 1
#    3       0.5 ms  n3     has on its disk what it wrote before: became leader of [n3] in term 1
#    4       0.5 ms  n4     has on its disk what it wrote before: became leader of [n4] in term 1
#    5     173.6 ms  d1     log/election timeout fires: asked for pre-votes in term 0, stood for election in term 1,
#                           voted for d1 in term 1, became leader of term 1, appended entry 1 of term 1: no-op
#    6     174.6 ms  d1     has on its disk what it wrote before: committed entry 1 of term 1 in term 1, applied entry 1
#                           of term 1: no-op
#    7     471.4 ms  c1     asks: put k79 b c1-28
#    8     472.4 ms  n1     Request from c1 arrives: request served (shard 1)
#    9     473.8 ms  c1     asks: delete k21 b
#   10     473.9 ms  c1     Reply from n1 arrives: Put[key=k79, column=b, value=c1-28]
#   11     474.8 ms  n2     Request from c1 arrives: request served (shard 14)
#   12     476.3 ms  c1     Reply from n2 arrives: Delete[key=k21, column=b]
#   13     495.3 ms  c1     asks: get k97 b
#   14     495.7 ms  c1     asks: put k77 a c1-31
#   15     496.3 ms  n1     Request from c1 arrives: request served (shard 1)
#   16     496.7 ms  n2     Request from c1 arrives: request served (shard 6)
#   17     497.3 ms  c1     Reply from n1 arrives: Get[key=k97, column=b]
#   18     498.2 ms  c1     Reply from n2 arrives: Put[key=k77, column=a, value=c1-31]
#   19     503.7 ms  c2     asks: put k93 a c2-21
#   20     504.7 ms  n4     Request from c2 arrives: request served (shard 16)
#   21     506.2 ms  c2     Reply from n4 arrives: Put[key=k93, column=a, value=c2-21]
#   22     520.8 ms  c2     asks: cas k68 a none c2-22
#   23     521.8 ms  n2     Request from c2 arrives: request served (shard 14)
#   24     523.3 ms  c2     Reply from n2 arrives: CompareAndSet[key=k68, column=a, expected=none, value=c2-22]
#   25    1000.0 ms  fault  add n5 for 6ms
#   26    1000.0 ms  admin  Add[server=n5, learner=false]
#   27    1001.0 ms  d1     AdminRequest from admin arrives: appended entry 2 of term 1: AdminRequest[number=1,
#                           order=Add[server=n5, learner=false]], committed entry 2 of term 1 in term 1, applied entry 2
#                           of term 1: AdminRequest[number=1, order=Add[server=n5, learner=false]], members changed
#                           (position 1, members [d1, n1, n2, n3, n4, n5], core 6), began to move shard 5 v1 [#33333333,
#                           #40000000) on [n1] to [n5], switched the route to shard 5 v2 [#33333333, #40000000) on [n5],
#                           began to move shard 6 v1 [#40000000, #4ccccccc) on [n2] to [n1], switched the route to shard
#                           6 v2 [#40000000, #4ccccccc) on [n1], acknowledged command 1 of d1, entry 2
#   28    1002.5 ms  n1     RunPhase from d1 arrives: holds 0 cells of shard 6 v2 [#40000000, #4ccccccc) on [n1], began
#                           to serve shard 6 v2 [#40000000, #4ccccccc) on [n1]
