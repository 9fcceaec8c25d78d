name: ratis-failover
about: Three Ratis servers lose their leader to a power loss, and the next one to a partition.
duration: 8s
system:
  protocol: program
  nodes: 3
  config:
    main: com.example.ratis.StoreServer
    args: ["{{host}}", "{{#servers}}{{host}},{{/servers}}"]
    properties:
      org.apache.ratis.thirdparty.io.netty.transport.noNative: true
    client: { main: com.example.ratis.RatisAdapter }
    facts:
      leader: 'CANDIDATE to LEADER at term (\d+)'
      follower: to FOLLOWER at term
      Reelected: 'to LEADER at term (?!1\b)'
    startsWithin: 1s
network: { latency: 500us..2ms }
disk: { sync: 500us..2ms }
workload: { service: kv, clients: 2, rate: 10/s, timeout: 5s, mix: { get: 50%, put: 50% }, keys: { count: 2 } }
faults:
  - { at: 2s, for: 1s, crash: { target: leader } }
  - { at: 6s, for: 1s, partition: { isolate: leader } }
