name: zookeeper-unsynced-snapshot
about: In 3.10.0, a new server that loses power before the kernel has written back snapshot.0 does not start again.
# FileTxnSnapLog.restore writes the first snapshot without a sync, and later refuses a log that has no snapshot.
# This depends on the disk model: the sync of one file does not write the data of another, and writeback takes 30s.
# The power loss spares each snapshot with a probability of one half, hence seven servers.
duration: 10s
system:
  protocol: program
  nodes: 7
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
      NoSnapshot: No snapshot found, but there are log entries
network: { latency: 500us..2ms }
workload: { service: kv, timeout: 30s }
operations:
  - { at: 2s, client: c1, put: { key: k1, value: v1 } }
faults:
  - { at: 5s, for: 1s, crash: { target: all } }
expect: { violation: program/exit }
