# yaml-language-server: $schema=../../scenario.schema.json
name: link-calm
about: With no faults, a reliable link delivers each message once and in order, and retransmits nothing.
seed: 1
duration: 5s
system: { protocol: link, nodes: 2 }
workload: { clients: 2, rate: 200/s }
checks: [link, { availability: { atLeast: 99% } }, { figure: { retransmissions: { atMost: 0% } } }]
expect: pass
