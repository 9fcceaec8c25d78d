name: zookeeper-ensemble
about: Three servers with the settings of zoo_sample.cfg lose their leader to a power loss, and the next one to a partition.
duration: 60s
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
      follower: 'Peer state changed: following - broadcast'
      DigestMismatch: Digests are not matching
    # With the default of 30s, unsynced-snapshot.yaml is what most early power losses find.
    writeback: 100ms
network: { latency: 500us..2ms }
disk: { sync: 500us..2ms }
workload: { service: kv, clients: 3, rate: 20/s, timeout: 5s, keys: { count: 8 } }
faults:
  - { at: 10s, for: 5s, crash: { target: leader } }
  - { at: 30s, for: 15s, partition: { isolate: leader } }
