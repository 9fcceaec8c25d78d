system:
  protocol: toy
  config:
    heartbeats: 50ms
