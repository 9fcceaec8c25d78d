name: my-shop
about: Each order is charged exactly once, through crashes and lost responses.
seed: 1                    # same seed, same run
duration: 12s              # of virtual time; a fault-free recovery phase follows

system:
  protocol: program
  nodes: 3                 # their host names are n1, n2 and n3
  config:
    main: com.example.orders.OrdersApplication
    args:
      - --spring.datasource.url=jdbc:postgresql://n2/orders
      - --payments.url=http://n3:8080
    properties:
      bug: none            # or new-key, dual-write, lost-update
    dependsOn: [database]
    ready: { port: 8080 }
    roles:
      database:
        nodes: [n2]
        main: dev.faultline.standin.Postgres
        args: [db/schema.sql]
        ready: { port: 5432 }
      payments:
        nodes: [n3]
        main: dev.faultline.standin.Http
        args:              # the first route that takes a request answers it
          - POST /charges 503 chance=2%
          - 'POST /charges 201 {"id": "ch_${id}"}'
        maxDown: 0         # campaigns do not stop it
    client: { main: com.example.orders.OrderClient, dependsOn: [servers] }
    finalCheck: { main: com.example.orders.OrdersAreConsistent }
    startsWithin: 2s       # campaigns inject most faults after this
    maxDown: 2             # the service and the database may be down together

workload:
  service: custom
  clients: 3
  rate: 15/s               # of all clients together
  mix: { place: 80%, list: 20% }
  timeout: 5s

faults:                    # a crash is a power loss; a reset drops a response
  - { at: 3s, reset: { from: n1, to: payments } }
  - { at: 5s, for: 500ms, kill: { target: n1 } }
  - each: { disk: after-sync, node: n2, chance: 20% }
    from: 7s
    until: 10s
    for: 200ms
    crash: { target: database }

expect: pass
