/** Passing runs, each with a question that its page answers. */
const protocolsAtWork = [
  [
    'paxos/roles-apart',
    'Paxos with separate roles',
    'How does it keep deciding when a server of each role is down?',
  ],
  [
    'paxos/chaotic',
    'Paxos on a chaotic network',
    'How does a key get a single value although messages are lost?',
  ],
  [
    'raft/isolated-leader',
    'Raft: an isolated leader',
    'What becomes of the entries that the old leader appends?',
  ],
  [
    'raft/majority-lost',
    'Raft without a majority',
    'Why is nothing committed, although servers keep standing for election?',
  ],
  [
    'two-phase-commit/coordinator-dies-late',
    'Two-phase commit: the coordinator crashes',
    'How does a participant learn the outcome without its coordinator?',
  ],
  [
    'two-phase-commit/lost-decision',
    'Two-phase commit: a lost decision',
    'How long is a participant in doubt, and who tells it?',
  ],
  [
    'saga/service-dies',
    'A saga: a service crashes',
    'What happens to an order that waits for the service?',
  ],
  ['saga/nobody-can-undo', 'A saga: a compensation fails', 'Why is an order set aside?'],
  [
    'balancer/passive-checks',
    'A balancer: passive health checks',
    'When does the balancer stop using a dead server?',
  ],
  ['balancer/draining', 'A balancer: a rolling restart', 'Why does no request fail?'],
].map(([scenario, title, question]) => ({
  name: scenario.replace('/', '-'),
  title,
  about: `${question} Choose a [key moment](docs/reference/reports.md#key-moments), and press Play.`,
  commands: [`./faultline run ${scenario}`],
  exit: 0,
}));

/**
 * The entries of the gallery. Each runs its `commands` in a new folder, which has the `files` that
 * pages of the manual show. The last command must exit with `exit`, and write a report page.
 * The links of `about` start at the root of the repository.
 */
export const gallery = [
  {
    name: 'protocol',
    title: 'Your protocol: a reply before the sync',
    about:
      'The [template of a protocol](docs/guides/writing-a-protocol.md), changed to reply without waiting for its disk. ' +
      'A campaign finds a crash that loses an acknowledged write, and shrinks the failure to a few steps.',
    commands: [
      './faultline new protocol store',
      "sed -i.old 's/log.whenDurable(() -> {/{ log.whenDurable(() -> {});/; s/}));/});/' store/src/store/Store.java",
      "javac -cp 'lib/*' -d store/classes store/src/store/Store.java",
      './faultline fuzz store/store.yaml --classpath store/classes --stop-after 1',
    ],
    exit: 1,
  },
  {
    name: 'program',
    title: 'Your Java program: a missing fsync',
    about:
      'An [unmodified HTTP server](docs/guides/programs.md) with its own threads, sockets and files. ' +
      'It skips `fsync`, so a read after a power loss returns an old value.',
    commands: [
      './faultline new program my-store',
      "javac -cp 'lib/*' -d classes $(find my-store -name '*.java' ! -name '*Test.java')",
      './faultline run my-store/scenarios/crashes.yaml --classpath classes --set system.config.properties.skipFsync=true',
    ],
    exit: 1,
  },
  {
    name: 'node',
    title: 'Your node in any language: a lost broadcast',
    about:
      'The Python node of the [guide to Maelstrom](docs/guides/maelstrom.md) sends each message once, ' +
      'so a partition keeps it from a neighbour for ever.',
    files: {
      'node.py': 'docs/guides/maelstrom.md',
      'lost-message.yaml': 'docs/guides/maelstrom.md',
    },
    commands: ['./faultline run lost-message.yaml'],
    exit: 1,
  },
  {
    name: 'manifests',
    title: 'Your manifests: the loss of a zone',
    about:
      'The two Kubernetes services of the [guide to architectures](docs/guides/your-architecture.md) lose a zone, ' +
      'and miss their availability objective. The report has a map of the services and traces of requests.',
    files: { 'deploy.yaml': 'docs/guides/your-architecture.md' },
    commands: [
      './faultline import kubernetes deploy.yaml -o imported.yaml',
      './faultline run imported.yaml',
    ],
    exit: 1,
  },
  {
    name: 'history',
    title: 'Your history: write skew',
    about:
      'In [this history](docs/examples/on-call.edn), each of two transactions misses the write of the other. ' +
      'The [check](docs/guides/check-a-history.md) names the anomaly and shows the cycle that proves it.',
    commands: [
      './faultline check docs/examples/on-call.edn --model list-append --consistency serializable',
    ],
    exit: 1,
  },
  {
    name: 'raft',
    title: 'A bug in Raft: two leaders in one term',
    about:
      'With the known bug `R04`, a [Raft](docs/systems/consensus.md) server forgets its vote when it restarts, and votes again.',
    commands: ['./faultline run raft/flaw-r04-forgotten-vote'],
    exit: 0,
  },
  {
    name: 'retry-storm',
    title: 'An outage: a retry storm',
    about:
      'A server stalls for five seconds. The [retries](docs/systems/balancing.md) of its clients then keep it overloaded.',
    commands: ['./faultline run balancer/retry-storm'],
    exit: 0,
  },
  {
    name: 'comparison',
    title: 'A comparison: one coordinator or a replicated one',
    about:
      'The coordinator of a two-phase commit crashes. A [comparison](docs/guides/comparing.md) runs both designs under the same faults and load.',
    commands: [
      './faultline compare two-phase-commit/on-raft --with system.config.coordinator=alone',
    ],
    exit: 1,
  },
  ...protocolsAtWork,
];
