name: my-store
about: A server keeps every acknowledged write through power losses and a kill.
seed: 1                    # same seed, same run
duration: 10s              # of virtual time; a fault-free recovery phase follows

system:
  protocol: program
  nodes: 1                 # its host name is n1
  config:
    main: com.example.store.Server
    args: ["8080", /data]  # each node has its own ports and files
    properties:
      skipFsync: "false"   # "true" switches the planted bug on
    client: { main: com.example.store.StoreAdapter }
    startsWithin: 1s       # campaigns inject most faults after this

workload:
  service: kv
  clients: 2
  rate: 20/s               # of all clients together
  mix: { get: 60%, put: 40% }
  keys: { count: 8 }
  timeout: 1s

faults:                    # a crash is a power loss; a kill keeps unsynced writes
  - { at: 3s, for: 500ms, crash: { target: n1 } }
  - { at: 5s, for: 500ms, kill: { target: n1 } }
  - { at: 8s, for: 500ms, crash: { target: n1 } }

# Without 'checks', every applicable check runs, including linearizability.
expect: pass
