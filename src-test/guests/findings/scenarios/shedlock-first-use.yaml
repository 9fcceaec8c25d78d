name: shedlock-first-use
about: After one broken connection at the first use of a lock, ShedLock 7.12.0 never runs the job.
duration: 30s
system:
  protocol: program
  nodes: 2
  config:
    main: com.example.findings.ShedLockJob
    dependsOn: [database]
    roles:
      database: { nodes: [n2], postgres: { scripts: [shedlock.sql] } }
    facts:
      JobRan: the job runs
faults:
  - on: { call: send, stack: [JdbcTemplateStorageAccessor.execute, JdbcTemplateStorageAccessor.insertRecord] }
    for: 200ms
    kill: { target: database }
checks:
  - program
  - { facts: { JobRan: ">= 1" } }
expect: { violation: facts.JobRan }
