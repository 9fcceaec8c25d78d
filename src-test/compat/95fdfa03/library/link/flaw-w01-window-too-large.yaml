# yaml-language-server: $schema=../../scenario.schema.json
name: link-flaw-w01-window-too-large
about: Selective repeat has a window of three with only four sequence numbers. After a lost acknowledgement, the receiver takes a retransmission for a new frame.
seed: 1
duration: 1s
system:
  protocol: link
  flaw: W01
  config: { scheme: selective-repeat, sequenceBits: 2, window: 3, ordered: true }
workload: { clients: 1, open: 3 }
faults:
  - { at: 0s, drop: { message: Ack } }
checks: [link]
expect: { violation: link/exactly-once-in-order }
