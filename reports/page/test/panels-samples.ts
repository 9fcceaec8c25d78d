import type { PageData, RunData } from '../src/data.ts';
import { FIGURES, fault, type Happening, Recording } from './recording.ts';

/** Texts as they come from users and protocols who mean no good to a layout. */
const HOSTILE = [
  '</script><script>document.title = "taken"</script><img src=x onerror="document.title=1">',
  'right \u202eto left\u202c \u05d0\u05d1\u05d2 and \u200f back',
  'x'.repeat(10_000),
];

/** Time between two operations. */
const PACE = 5_000;

/**
 * A run that looks like one of Raft: clients write, the leader copies to the others, some copies get
 * lost, and in the middle n1 crashes and n3 takes over.
 */
export function sampleRun(operations: number, change: Partial<RunData> = {}): RunData {
  const all = new Recording(5, 4);
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const half = (operations * PACE) / 2;
  const chance = chances();
  for (const server of servers)
    all.event(0, server, 'start', 'start', { state: { role: 'follower' } });
  const crash = all.event(half, 'n1', 'fault', 'crash', { down: true });
  all.event(half + 60_000, 'n1', 'fault ends', 'crash', { cause: crash });
  const drop = all.event(half * 1.7, 'c1', 'fault', 'drop');
  all.event(half * 1.8, 'c1', 'fault ends', 'drop', { cause: drop });
  const election = all.event(half + 30_000, 'n3', 'timer', 'election timeout', {
    facts: [['BecameLeader', 'became leader of term 3']],
    state: { role: 'leader', term: '3' },
  });
  for (let place = 0; place < operations; place++) {
    const [leader, term] = place * PACE < half ? ['n1', 1] : ['n3', 3];
    const client = `c${1 + chance(4)}`;
    const text = `Put[key=k${chance(16)}, value=${HOSTILE[place - 3] ?? `v${place}`}]`;
    const begins = all.event(1_000 + place * PACE + chance(900), client, 'operation', 'Put', {
      content: text,
    });
    if (begins.time > half && begins.time < election.time) {
      all.lose(begins, leader, 'ClientRequest', 900, 'down');
      all.operation(begins, begins.time + 1_000_000, text, 'no answer within 1 s', 'unknown');
      continue;
    }
    const entry = String(place + 1);
    const request = all.send(begins, leader, 'ClientRequest', 500 + chance(900), {
      content: `ClientRequest[session=Session[client=${client}, life=-88577410864939], operation=${text}]`,
      facts: [['Appended', `appended entry ${entry} of term ${term}`]],
      state: { lastIndex: entry },
    });
    const answers: Happening[] = [];
    for (const server of servers) {
      if (server === leader) continue;
      if (chance(40) === 0) {
        all.lose(request, server, 'AppendEntries', 700, 'lost');
        continue;
      }
      const copy = all.send(request, server, 'AppendEntries', 400 + chance(2_000), {
        content: `AppendEntries[term=${term}, previousIndex=${place}, entries=[Entry[term=${term}, command=${text}]], commitIndex=${place}]`,
        state: { lastIndex: entry },
      });
      const sync = all.event(copy.time + 500, server, 'sync', 'sync', { cause: copy });
      const accepted = {
        content: `AppendAccepted[term=${term}, matchIndex=${entry}]`,
        facts: [] as [string, string][],
      };
      answers.push(all.send(sync, leader, 'AppendAccepted', 400 + chance(2_000), accepted));
    }
    const [, second] = answers.sort((one, other) => one.time - other.time);
    second.facts.push(['Committed', `committed entry ${entry}`]);
    const slow = chance(50) === 0;
    const ends = all.send(second, client, 'Answer', 400 + chance(900) + (slow ? 150_000 : 0), {
      content: 'Answer[result=Written[]]',
      held: slow ? [150_000, 'the link was clogged'] : undefined,
    });
    const failed = chance(60) === 0;
    all.operation(begins, ends, text, failed ? 'no leader' : 'written', failed ? 'failed' : 'ok');
  }
  // Of a node that never came back: nothing of this type arrives.
  for (let place = 1; place < Math.min(4, operations); place++) {
    all.lose(election, 'n1', 'InstallSnapshot', place * 1_000, 'cut');
  }
  const run = all.finish(Infinity);
  const { end } = run;
  return {
    label: 'sample',
    scenario: 'raft-sample',
    seed: '1',
    verdict: 'violation',
    expected: '',
    check: 'raft.StateMachineSafety',
    headline: 'n1 and n3 applied different entries',
    replay: './faultline run raft-sample.yaml --seed 1',
    opening: 'facts',
    story: {
      steps: [],
      events: [crash.event, election.event],
      lanes: servers.map((server) => all.node(server)),
      subject: '',
      values: [],
      marks: [],
      contradiction: '',
      bars: [],
      gaps: [],
      faults: [],
    },
    reason: '',
    stack: '',
    figures: FIGURES,
    notes: [],
    faults: [
      fault('crash', 'crash n1', [all.node('n1')], half, half + 60_000, {
        event: crash.event,
        effects: ['n1 discarded 3 unsynced disk writes', 'n1 restarted after 60 ms'],
      }),
      fault('drop', 'drop AppendEntries all → all', [], half * 1.7, half * 1.8, {
        event: drop.event,
      }),
      fault('partition', 'n1 n2 | n3 n4 n5', [], end * 0.7, end * 0.8, {
        skipped: 'another partition was on',
      }),
    ],
    leaders: [
      { node: all.node('n1'), term: 1, role: 'leads term 1', from: 20_000, to: half },
      { node: all.node('n3'), term: 3, role: 'leads term 3', from: election.time, to: end },
    ],
    levels: [
      {
        name: 'locks held',
        changes: Array.from({ length: 60 }, (_, place) => [(place * end) / 60, (place * 7) % 11]),
      },
    ],
    checks: [
      {
        name: 'raft.ElectionSafety',
        verdict: 'pass',
        evaluations: 2,
        why: '',
        reason: 'Two leaders of one term would both accept writes.',
      },
      {
        name: 'raft.StateMachineSafety',
        verdict: 'violation',
        evaluations: operations,
        why: 'n1 applied k1 = a at entry 15, n3 applied k1 = b',
        reason: 'Servers that apply different entries answer differently from then on.',
      },
      {
        name: 'linearizable',
        verdict: 'undecided',
        evaluations: 0,
        why: 'not reached',
        reason: '',
      },
    ],
    coverage: [
      ['Committed', operations],
      ['Appended', operations],
      ['BecameLeader', 1],
    ],
    measured: end * 0.9,
    ...run,
    ...change,
  };
}

export function samplePage(operations: number, change: Partial<RunData> = {}): PageData {
  const program = 'Faultline 0.0.0';
  return { format: 1, program, title: 'Sample', runs: [sampleRun(operations, change)] };
}

/** The same numbers each time, below a bound. */
function chances(): (bound: number) => number {
  let bits = 7;
  return (bound) => {
    bits = (bits * 48271) % 2147483647;
    return bits % bound;
  };
}
