name: zookeeper-snapshot-before-epoch
about: In 3.10.0, a follower that dies after it has stored the leader's snapshot, and before the epoch, does not start again.
# QuorumPeer.loadDataBase accepts a snapshot of a later epoch only if currentEpoch.tmp exists, and Learner.syncWithLeader
# creates that file after the snapshot's sync.
duration: 10s
system:
  protocol: program
  nodes: 3
  config:
    main: org.apache.zookeeper.server.quorum.QuorumPeerMain
    args: [/conf/zoo.cfg]
    files:
      /data/myid: "{{id}}"
      /conf/zoo.cfg: |
        tickTime=2000
        initLimit=10
        syncLimit=5
        dataDir=/data
        clientPort=2181
        admin.enableServer=false
        {{#servers}}
        server.{{id}}={{host}}:2888:3888
        {{/servers}}
    client: { main: com.example.zookeeper.ZooKeeperAdapter }
    facts:
      leader: 'Have quorum of supporters.*zxid: (0x\p{XDigit}+)\p{XDigit}{8}'
      EpochTooOld: is older than the last zxid
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
operations:
  - { at: 2s, client: c1, put: { key: k1, value: v1 } }
faults:
  # n1 misses the first election, so it catches up from a snapshot.
  - { at: 100ms, for: 5s, kill: { target: n1 } }
  # Its syncs: both epoch files at the first start, then acceptedEpoch.tmp, the snapshot and currentEpoch.tmp.
  - { on: { disk: after-sync, node: n1, nth: 4 }, for: 1s, kill: { target: n1 } }
expect: { violation: program/exit }
