name: zookeeper-empty-log
about: ZOOKEEPER-2332, fixed in 3.9.3. A power loss leaves the newest log file empty, and the server does not start again.
# This depends on the disk model: a new file's name can become durable before its data. A campaign over ensemble.yaml
# finds it unaided. Here the power fails whenever n1 creates a log, up to eighty times.
duration: 10s
system:
  protocol: program
  nodes: 3
  config:
    classpath: [../target/3.9.2/*]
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
      NoHeader: FileHeader.deserialize
      DeletedEmptyLog: Delete empty tail log file
    writeback: 100ms # see unsynced-snapshot.yaml
network: { latency: 500us..2ms }
workload: { service: kv, clients: 2, rate: 20/s, timeout: 5s }
faults:
  - { each: { fact: NewLog, node: n1, chance: 100% }, for: 100ms, crash: { target: n1 } }
expect: { violation: program/exit }
