name: zookeeper-epoch-before-log
about: ZOOKEEPER-4785, fixed in 3.9.2. A follower stores the new epoch while the DIFF is still queued, and a committed write is lost.
# Learner.syncWithLeader does not wait for the thread that writes the log. Code takes no virtual time, so maxBatchSize=1
# and a slow disk keep that thread busy.
duration: 35s
system:
  protocol: program
  nodes: 3
  config:
    classpath: [../target/3.9.1/*]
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
        maxBatchSize=1
        {{#servers}}
        server.{{id}}={{host}}:2888:3888
        {{/servers}}
    client: { main: com.example.zookeeper.ZooKeeperAdapter }
    facts:
      leader: 'Have quorum of supporters.*zxid: (0x\p{XDigit}+)\p{XDigit}{8}'
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
disk: { sync: 20ms }
operations:
  - { at: 2s, client: c1, put: { key: k1, value: old } }
  - { at: 5s, client: c2, put: { key: k1, value: new } }
  - { at: 24s, client: c3, get: { key: k1 } }
faults:
  # n2 and n3 commit the second write.
  - { at: 4s, for: 7s, kill: { target: n1 } }
  - { at: 9s, for: 11s, kill: { target: n2 } }
  # n3 begins epoch 2 with n1, and both die. n1 then wins against n2 by its epoch, and truncates n2's log.
  - { id: follower, on: { fact: BecameLeader, nth: 2 }, for: 3s, kill: { target: n1 } }
  - { id: leader, on: { fact: BecameLeader, nth: 2 }, kill: { target: n3 } }
# A fixed release passes only if the read gets an answer.
checks: [linearizable, { availability: { atLeast: 100% } }]
recovery: false
expect: { violation: linearizable }
