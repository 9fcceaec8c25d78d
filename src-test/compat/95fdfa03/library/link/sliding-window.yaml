# yaml-language-server: $schema=../../scenario.schema.json
name: link-sliding-window
about: How much of a link does ARQ use if a round trip takes ten frames and 10% are lost? Go-back-N uses 45%, stop-and-wait 8%, and selective repeat 90%.
seed: 1
duration: 30s
system:
  protocol: link
  config: { scheme: go-back-n, frameTime: 1ms, timeout: 10ms }
network:
  latency: 4.999ms # An acknowledgement arrives just before the timeout.
  loss: 10%
  links: [{ from: n1, loss: 0% }]
workload: { clients: 1, open: 128, timeout: 10s }
checks: [link, { figure: { utilization: { atLeast: 43.65%, atMost: 46.35% } } }]
expect: pass
