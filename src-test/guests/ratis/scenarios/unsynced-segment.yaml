name: ratis-unsynced-segment
about: In 3.3.0, a server that is killed before a sync, and later loses power, does not start again.
# After the kill, the server reads the entry from the page cache, and closes its segment for the next term without a sync.
# This depends on the disk model: it matches XFS, but ext4's default mode usually saves the entry. See docs/reference/findings.md.
# The power loss spares some of these entries, hence several rounds.
duration: 8s
system:
  protocol: program
  nodes: 1
  config:
    main: com.example.ratis.StoreServer
    args: ["{{host}}", "{{host}}"]
    properties:
      org.apache.ratis.thirdparty.io.netty.transport.noNative: true
    client: { main: com.example.ratis.RatisAdapter }
    facts:
      ShortSegment: 'Segment file is corrupted: expected to have'
workload: { service: kv, clients: 1, rate: 10/s, timeout: 5s, mix: { put: 100% } }
faults:
  - each: { call: sync, when: before, stack: [SegmentedRaftLogWorker.flushIfNecessary] }
    from: 1s
    until: 6s
    stability: 700ms
    for: 100ms
    kill: { target: n1 }
  - { at: 7s, for: 100ms, crash: { target: n1 } }
expect: { violation: program/exception }
