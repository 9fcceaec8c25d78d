name: zookeeper-gap-in-diff
about: ZOOKEEPER-4925, in 3.9.3 only. A server catches up, leads, and omits what it had missed when another server catches up.
# Learner.syncWithLeader applies a DIFF without adding it to the committedLog, from which a leader makes its own DIFFs.
duration: 50s
system:
  protocol: program
  nodes: 5
  config:
    classpath: [../target/3.9.3/*]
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
      DigestMismatch: Digests are not matching
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
operations:
  - { at: 2s, client: c1, put: { key: k1, value: old } }
  - { at: 5s, client: c2, put: { key: k1, value: new } }
  - { at: 14s, client: c2, put: { key: k2, value: later } }
  - { at: 24s, client: c3, get: { key: k1 } }
faults:
  # n1 and n4 miss the second write. n4 returns first.
  - { at: 4s, for: 18s, kill: { target: n1 } }
  - { at: 4s, for: 7s, kill: { target: n4 } }
  # Among equal logs, the highest id wins: n4 leads when n1 returns.
  - { at: 16s, kill: { target: n5 } }
  # The reader can reach only n1.
  - { at: 23s, partition: [[c3], [n2, n3, n4]] }
# A fixed release passes only if the read gets an answer.
checks: [linearizable, { availability: { atLeast: 100% } }]
recovery: false
expect: { violation: linearizable }
