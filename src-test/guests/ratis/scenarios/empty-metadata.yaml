name: ratis-empty-metadata
about: In 3.3.0, a server whose disk is full while it stores its vote replaces raft-meta with an empty file, and does not start again.
# It goes on as a follower, and would write the file again only in the next term.
duration: 5s
system:
  protocol: program
  nodes: 3
  config:
    main: com.example.ratis.StoreServer
    args: ["{{host}}", "{{#servers}}{{host}},{{/servers}}"]
    properties:
      org.apache.ratis.thirdparty.io.netty.transport.noNative: true
    facts:
      DiskFull: No space left on device
      EmptyMetadata: "'term' not found in properties"
      leader: 'CANDIDATE to LEADER at term (\d+)'
faults:
  - { on: { call: write, stack: [RaftServerImpl.requestVote] }, for: 1ms, disk: { target: reporter, full: true } }
  - { on: { fact: DiskFull, after: 2s }, for: 100ms, stop: { target: reporter } }
  # The next term comes too late.
  - { at: 4s, for: 100ms, kill: { target: leader } }
recovery: false
expect: { violation: program/exception }
