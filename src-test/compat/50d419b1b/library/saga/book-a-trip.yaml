# yaml-language-server: $schema=../../scenario.schema.json
name: saga-book-a-trip
about: A custom workflow, defined in this file. A flight and a hotel are booked in parallel; if one booking is refused, the other is cancelled.
seed: 1
duration: 20s
system:
  protocol: saga
  nodes: 4
  config:
    services: [flights, hotels, bank]
    steps:
      - { do: book-flight, undo: cancel-flight, at: flights, take: 1 seat }
      - { do: book-hotel, undo: cancel-hotel, at: hotels, take: 1 room, refuses: 10%, after: [] }
      - { do: charge, at: bank, take: 5 money, of: customer, after: [book-flight, book-hotel], pivot: true }
      - { do: send-tickets, at: flights }
workload: { service: orders, clients: 10, rate: 50/s, keys: { count: 100 } }
checks:
  - saga
  # Flights are cancelled, and an order is faster than its four steps in a row.
  - { facts: { Undone: ">= 50" } }
  - { latency: { p50: "< 13ms" } }
expect: pass
