name: zookeeper-log-before-epoch
about: In 3.10.0, a follower that dies after it has logged a DIFF of a later epoch, and before it stores the epoch, does not start again.
# The same check as in snapshot-before-epoch.yaml refuses the log. Up to 3.9.1 the epoch came first: see epoch-before-log.yaml.
duration: 20s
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
      NewLog: Creating new log file
      EpochTooOld: is older than the last zxid
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
disk: { sync: 20ms }
operations:
  - { at: 2s, client: c1, put: { key: k1, value: v1 } }
  - { at: 10s, client: c2, put: { key: k1, value: v2 } }
faults:
  # n1 misses the start of epoch 2, and a write in it.
  - { at: 4s, for: 11s, kill: { target: n1 } }
  - { at: 5s, for: 1s, kill: { target: n3 } }
  # It dies again during the sync of the DIFF.
  - { on: { fact: NewLog, node: n1, nth: 2, after: 10ms }, for: 1s, kill: { target: n1 } }
expect: { violation: program/exit }
