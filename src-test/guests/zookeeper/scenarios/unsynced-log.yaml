name: zookeeper-unsynced-log
about: In 3.10.0, a follower that is killed before a sync, and later loses power, serves data that lacks a committed write.
# After the kill, the server reads the record from the page cache, and continues in a new log file without syncing the
# old one. The power loss leaves a gap, which ZKDatabase.addCommittedProposal cannot detect at the end of an epoch.
# This depends on the disk model: the sync of one file does not write the data of another, and writeback takes 30s.
# The power loss spares each record with a probability of one half, hence seven rounds.
duration: 50s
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
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
operations:
  - { at: 3s, client: c1, put: { key: k1, value: old } }
  - { at: 4s, client: c1, put: { key: k1, value: new } }
  - { at: 7s, client: c1, put: { key: k2, value: old } }
  - { at: 8s, client: c1, put: { key: k2, value: new } }
  - { at: 11s, client: c1, put: { key: k3, value: old } }
  - { at: 12s, client: c1, put: { key: k3, value: new } }
  - { at: 15s, client: c1, put: { key: k4, value: old } }
  - { at: 16s, client: c1, put: { key: k4, value: new } }
  - { at: 19s, client: c1, put: { key: k5, value: old } }
  - { at: 20s, client: c1, put: { key: k5, value: new } }
  - { at: 23s, client: c1, put: { key: k6, value: old } }
  - { at: 24s, client: c1, put: { key: k6, value: new } }
  - { at: 27s, client: c1, put: { key: k7, value: old } }
  - { at: 28s, client: c1, put: { key: k7, value: new } }
  - { at: 31s, client: c1, put: { key: k8, value: last } }
  - { at: 35s, client: c2, get: { key: k1 } }
  - { at: 35s, client: c2, get: { key: k2 } }
  - { at: 35s, client: c2, get: { key: k3 } }
  - { at: 35s, client: c2, get: { key: k4 } }
  - { at: 35s, client: c2, get: { key: k5 } }
  - { at: 35s, client: c2, get: { key: k6 } }
  - { at: 35s, client: c2, get: { key: k7 } }
faults:
  # In each round, n2 and n3 commit the new value, and n1 dies before it has synced it. The leader's death ends the epoch.
  - { id: slow, every: 4s, from: 3.9s, until: 29s, for: 200ms, disk: { target: n1, sync: 400x } }
  - { id: kill, every: 4s, from: 4.1s, until: 29s, for: 200ms, kill: { target: [n1, n3] } }
  - { at: 33s, for: 1s, crash: { target: n1 } }
  # The reader can reach only n1.
  - { at: 34s, partition: [[c2], [n2, n3]] }
checks: [linearizable, { availability: { atLeast: 100% } }]
recovery: false
expect: { violation: linearizable }
