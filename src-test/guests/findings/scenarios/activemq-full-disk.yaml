name: activemq-full-disk
about: In 6.3.3, a transaction on a full disk leaves a gap in the journal, and the broker does not start after a later clean stop.
# Without preemption, the message and its commit are in one batch. If the message fails first, the broker stops, and recovers.
duration: 45s
system:
  protocol: program
  nodes: 1
  config:
    main: com.example.findings.ActiveMqBroker
    client: { main: com.example.findings.ActiveMqAdapter }
    facts:
      WriteFailed: Journal failed while writing
      RecoveryFailed: Failed to recover data at position
    preemption: 0%
workload: { service: custom, clients: 1, timeout: 5s }
operations:
  - { at: 1s, client: c1, request: { requestId: before } }
  - { at: 2s, client: c1, request: { requestId: during } }
  - { at: 3s, client: c1, request: { requestId: after } }
faults:
  - { at: 1.9s, for: 500ms, disk: { target: n1, full: true } }
  - { at: 40s, for: 1s, stop: { target: n1 } }
expect: { violation: program/exception }
