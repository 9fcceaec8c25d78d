import type { FaultData, LeaderData, PageData, RunData, Story } from '../src/data.ts';
import { FIGURES, fault, Recording } from './recording.ts';

/** Pages as the program writes them, one for each opening, for tests and for looking at. */
export const SAMPLES: Record<string, () => PageData> = {
  facts: () => page('Facts', contradictingFacts()),
  operations: () => page('Operations', contradictingOperations()),
  outage: () => page('Outage', outage()),
  exception: () => page('Exception', exception()),
  faults: () => page('Faults', passing()),
  problems: () =>
    page('Problems', {
      ...passing(),
      problems: {
        headline: 'availability was 6.62 %; only invariants were checked',
        details: ['availability was 6.62 %: 5 622 of 6 021 operations did not succeed'],
        instruction: 'to fail such a run, add to checks:',
        yaml: '  - { availability: { atLeast: 99% } }',
      },
    }),
  load: () => page('Load', underLoad()),
  several: () => page('Several', contradictingFacts(), outage(), passing()),
  large: () => page('Large', large(200_000)),
};

const MILLISECOND = 1_000;
const SECOND = 1_000_000;

function page(title: string, ...runs: RunData[]): PageData {
  return { format: 1, program: 'Faultline 0.0.0', title, runs };
}

type Sample = Partial<Omit<RunData, 'story'>> & { story?: Omit<Story, 'faults'> & Partial<Story> };

/** Unless a story says otherwise, all faults are relevant to it. */
function run(of: Sample & ReturnType<Recording['finish']>): RunData {
  return {
    label: of.scenario ?? '',
    scenario: 'sample',
    seed: '1',
    verdict: 'violation',
    expected: 'as expected',
    check: '',
    headline: '',
    replay: `./faultline run scenarios/library/raft/${of.scenario ?? 'sample'}.yaml --seed ${of.seed ?? 1}`,
    opening: 'facts',
    reason: '',
    stack: '',
    figures: FIGURES,
    notes: [],
    faults: [],
    leaders: [],
    levels: [],
    checks: [
      {
        name: of.check || 'linearizability',
        verdict: of.verdict ?? 'violation',
        evaluations: 812,
        why: of.headline ?? '',
        reason: of.reason ?? '',
      },
    ],
    coverage: [['Appended', 412]],
    measured: of.end,
    ...of,
    story: {
      steps: [],
      events: [],
      lanes: [],
      subject: '',
      values: [],
      marks: [],
      contradiction: '',
      bars: [],
      gaps: [],
      faults: of.story ? [...(of.faults ?? []).keys()] : [],
      ...of.story,
    },
  };
}

/** An entry of an old term is declared safe because three servers hold it. */
function contradictingFacts(): RunData {
  const all = new Recording(5, 3);
  const at = (ms: number) => ms * MILLISECOND;
  for (const [place, name] of ['n1', 'n2', 'n3', 'n4', 'n5'].entries()) {
    all.event(at(1) + place, name, 'start', 'start', {
      state: { role: 'follower', term: '1', votedFor: 'n3', lastIndex: '14', commitIndex: '14' },
    });
  }
  const lead = all.event(at(160), 'n3', 'timer', 'election timeout', { state: { role: 'leader' } });
  const asked = all.event(at(1370), 'c3', 'operation', 'Put', { content: 'put k12 = c3-8' });
  const written = all.send(asked, 'n3', 'ClientRequest', 8_200, {
    facts: [['Appended', 'appended entry 15 of term 1']],
    state: { lastIndex: '15' },
  });
  const onN5 = all.send(written, 'n5', 'AppendEntries', 5_100, {
    facts: [['Appended', 'appended entry 15 of term 1']],
    state: { lastIndex: '15' },
  });
  const onN2 = all.send(written, 'n2', 'AppendEntries', 9_000, {
    facts: [['Appended', 'appended entry 15 of term 1']],
    state: { lastIndex: '15' },
  });
  const synced = all.event(onN2.time + 2_100, 'n2', 'sync', 'sync', { cause: onN2 });
  const matched = all.send(synced, 'n3', 'AppendAccepted', 8_000);
  const cut = all.event(at(1403), 'n2', 'fault', 'partition');
  all.lose(matched, 'n1', 'AppendEntries', 5_000, 'cut');
  all.lose(matched, 'n5', 'AppendEntries', 6_000, 'cut');
  const candidate = all.event(at(1633), 'n5', 'timer', 'election timeout', {
    facts: [['BecameCandidate', 'became candidate in term 3']],
    state: { role: 'candidate', term: '3', votedFor: 'n5' },
  });
  const askedN4 = all.send(candidate, 'n4', 'RequestVote', 6_000, {
    state: { term: '3', votedFor: 'n5' },
  });
  const askedN1 = all.send(candidate, 'n1', 'RequestVote', 17_000, {
    state: { term: '3', votedFor: 'n5' },
  });
  const vote = all.send(askedN4, 'n5', 'Vote', 9_000, {
    facts: [['BecameLeader', 'became leader in term 3']],
    state: { role: 'leader' },
  });
  const voteN1 = all.send(askedN1, 'n5', 'Vote', 9_000);
  const probe = all.send(vote, 'n4', 'AppendEntries', 8_000);
  const rejected = all.send(probe, 'n5', 'AppendRejected', 10_000);
  const onN4 = all.send(rejected, 'n4', 'AppendEntries', 11_000, {
    facts: [['Appended', 'appended entry 15 of term 1']],
    state: { lastIndex: '15' },
  });
  const onN1 = all.send(rejected, 'n1', 'AppendEntries', 14_000, {
    facts: [['Appended', 'appended entry 15 of term 1']],
    state: { lastIndex: '15' },
  });
  const syncedN4 = all.event(onN4.time + 2_000, 'n4', 'sync', 'sync', { cause: onN4 });
  const counted = all.send(syncedN4, 'n5', 'AppendAccepted', 16_000, {
    facts: [['Committed', 'committed entry 15 of term 1 as leader of term 3']],
    state: { commitIndex: '15' },
  });
  const packed = all.finish();
  const words = 'appended entry 15 of term 1';
  const numbers = (...events: { event: number }[]) =>
    events.map((each) => each.event).sort((a, b) => a - b);
  const node = (name: string) => all.node(name);
  const leaders: LeaderData[] = [
    { node: node('n3'), term: 1, role: 'leads term 1', from: lead.time, to: packed.end },
    { node: node('n5'), term: 3, role: 'leads term 3', from: vote.time, to: packed.end },
  ];
  return run({
    ...packed,
    scenario: 'commit-by-counting',
    check: 'commit safety',
    headline: 'n5 committed entry 15 of term 1 by counting copies in term 3',
    reason:
      'Copies of an entry of an older term prove nothing: a server without it can still win an election and overwrite it.',
    leaders,
    faults: [
      fault(
        'partition',
        'partition n2 n3 | n1 n4 n5',
        [2, 3, 1, 4, 5].map((n) => n + 2),
        at(1403),
        packed.end,
        {
          sides: [
            [node('n2'), node('n3')],
            [node('n1'), node('n4'), node('n5')],
          ],
          event: cut.event,
        },
      ),
    ],
    story: {
      steps: [
        {
          text: 'n3, leader of term 1, appended entry 15; n5 and n2 copied it.',
          events: numbers(written, onN5, onN2),
          time: written.time,
          culprit: false,
        },
        {
          text: 'The network splits: n2 and n3 no longer reach the others.',
          events: [cut.event],
          time: cut.time,
          culprit: false,
        },
        {
          text: 'n4 and n1 voted for n5 in term 3, and n5 became its leader.',
          events: numbers(candidate, askedN4, askedN1, vote),
          time: candidate.time,
          culprit: false,
        },
        {
          text: 'n5 copied entry 15 of term 1 to n4 and n1.',
          events: numbers(onN4, onN1),
          time: onN4.time,
          culprit: false,
        },
        {
          text: 'n5 committed entry 15 of term 1 as leader of term 3.',
          events: [counted.event],
          time: counted.time,
          culprit: true,
        },
      ],
      events: numbers(
        asked,
        written,
        onN5,
        onN2,
        synced,
        matched,
        cut,
        candidate,
        askedN4,
        askedN1,
        vote,
        voteN1,
        probe,
        rejected,
        onN4,
        onN1,
        syncedN4,
        counted,
      ),
      lanes: ['c3', 'n3', 'n2', 'n5', 'n1', 'n4'].map(node),
      subject: 'entry 15',
      values: ['term 1', 'term 3'],
      marks: [
        all.mark(written, '15', 0, words)(),
        all.mark(onN5, '15', 0, words, true)(),
        all.mark(onN2, '15', 0, words)(),
        all.mark(vote, 'leader', 1, 'became leader in term 3')(),
        all.mark(onN4, '15', 0, words)(),
        all.mark(onN1, '15', 0, words)(),
        all.mark(counted, '15', 1, 'committed entry 15 of term 1 as leader of term 3', true)(),
      ],
      contradiction: 'written in term 1 ≠ counted in term 3',
      bars: [],
      gaps: [],
    },
  });
}

/** A client reads an old value after another one read the new one. */
function contradictingOperations(): RunData {
  const all = new Recording(3, 3);
  const at = (ms: number) => ms * MILLISECOND;
  for (const [place, name] of ['n1', 'n2', 'n3'].entries()) {
    all.event(at(1) + place, name, 'start', 'start', {
      state: { role: name === 'n1' ? 'leader' : 'follower', term: '1', applied: '7' },
    });
  }
  const put = all.event(at(2100), 'c1', 'operation', 'Put');
  const onN1 = all.send(put, 'n1', 'ClientRequest', 4_000);
  const copied = all.send(onN1, 'n3', 'AppendEntries', 5_000);
  const accepted = all.send(copied, 'n1', 'AppendAccepted', 6_000, { state: { applied: '8' } });
  const putDone = all.send(accepted, 'c1', 'Answer', 3_000);
  const first = all.event(at(2124), 'c2', 'operation', 'Get');
  const firstOnN1 = all.send(first, 'n1', 'ClientRequest', 4_000);
  const firstDone = all.send(firstOnN1, 'c2', 'Answer', 5_000);
  const second = all.event(at(2191), 'c3', 'operation', 'Get');
  const secondOnN2 = all.send(second, 'n2', 'ClientRequest', 4_000);
  const secondDone = all.send(secondOnN2, 'c3', 'Answer', 5_000);
  const packed = all.finish();
  all.operation(put, putDone, 'put k1 = c1-4', 'ok');
  all.operation(first, firstDone, 'get k1', 'c1-4');
  all.operation(second, secondDone, 'get k1', 'absent');
  const node = (name: string) => all.node(name);
  const bar = (
    from: typeof put,
    to: typeof put,
    text: string,
    result: string,
    culprit: boolean,
  ) => ({
    node: from.node,
    from: from.time,
    to: to.time,
    text,
    result,
    state: 'ok' as const,
    culprit,
  });
  return run({
    ...all.finish(),
    scenario: 'stale-reads',
    check: 'linearizability',
    headline: 'c3 read k1 as absent after c2 had read c1-4',
    reason: 'Once somebody has seen a value, nobody may see an older one.',
    opening: 'operations',
    leaders: [{ node: node('n1'), term: 1, role: 'leads term 1', from: at(1), to: packed.end }],
    story: {
      steps: [
        {
          text: 'c1 put k1 = c1-4: ok.',
          events: [put.event, putDone.event],
          time: put.time,
          culprit: false,
        },
        {
          text: 'c2 read k1: c1-4.',
          events: [first.event, firstDone.event],
          time: first.time,
          culprit: true,
        },
        {
          text: 'c3 asked n2, which had not applied the write yet, and read k1: absent.',
          events: [second.event, secondOnN2.event, secondDone.event],
          time: second.time,
          culprit: true,
        },
      ],
      events: [
        put,
        onN1,
        copied,
        accepted,
        putDone,
        first,
        firstOnN1,
        firstDone,
        second,
        secondOnN2,
        secondDone,
      ]
        .map((each) => each.event)
        .sort((a, b) => a - b),
      lanes: ['c1', 'c2', 'c3', 'n1', 'n3', 'n2'].map(node),
      subject: 'k1',
      values: ['c1-4', 'absent'],
      marks: [],
      contradiction: 'c1-4, then absent',
      bars: [
        bar(put, putDone, 'put k1 = c1-4', 'ok', false),
        bar(first, firstDone, 'get k1', 'c1-4', true),
        bar(second, secondDone, 'get k1', 'absent', true),
      ],
      gaps: [],
    },
  });
}

/** The leader is cut off, and nobody takes over. */
function outage(): RunData {
  const all = new Recording(5, 4);
  traffic(all, { until: 4 * SECOND, operations: 120, leader: 'n2', random: random(3) });
  const cut = all.event(4 * SECOND, 'n2', 'fault', 'partition');
  const operations = ['c1', 'c2', 'c3', 'c4'].map((client, place) => {
    const begins = all.event(Math.round((4.1 + place / 10) * SECOND), client, 'operation', 'Put');
    all.lose(begins, 'n2', 'ClientRequest', 3_000, 'cut');
    all.operation(begins, 18.3 * SECOND, `put k${place} = ${client}-40`, 'unknown', 'unknown');
    return begins;
  });
  const timeouts = ['n1', 'n3', 'n4'].map((name, place) =>
    all.event((6 + place * 2.5) * SECOND, name, 'timer', 'election timeout', {
      state: { role: 'candidate', term: `${place + 2}` },
    }),
  );
  const last = all.event(18.3 * SECOND, 'n5', 'timer', 'heartbeat');
  const packed = all.finish();
  const node = (name: string) => all.node(name);
  return run({
    ...packed,
    scenario: 'nobody-takes-over',
    check: 'availability',
    headline: 'Nothing got done for 14.2 s',
    reason: 'Three of five servers could reach each other, which is enough to go on.',
    opening: 'outage',
    measured: 18 * SECOND,
    leaders: [
      { node: node('n2'), term: 1, role: 'leads term 1', from: 0.1 * SECOND, to: 4 * SECOND },
    ],
    faults: [
      fault(
        'partition',
        'partition n2 | n1 n3 n4 n5',
        ['n1', 'n2', 'n3', 'n4', 'n5'].map(node),
        4 * SECOND,
        18.3 * SECOND,
        {
          sides: [[node('n2')], ['n1', 'n3', 'n4', 'n5'].map(node)],
          event: cut.event,
        },
      ),
      fault('crash', 'crash n5', [node('n5')], 9 * SECOND, 11 * SECOND, {
        effects: ['n5 discarded 3 unsynced disk writes'],
      }),
    ],
    story: {
      steps: [
        {
          text: 'n2, the leader, can no longer reach the others.',
          events: [cut.event],
          time: cut.time,
          culprit: false,
        },
        {
          text: 'c1, c2, c3 and c4 wait for an answer that never comes.',
          events: operations.map((each) => each.event),
          time: operations[0].time,
          culprit: true,
        },
        {
          text: 'n1, n3 and n4 ask for votes, each in a term of its own; none gets enough.',
          events: timeouts.map((each) => each.event),
          time: timeouts[0].time,
          culprit: false,
        },
      ],
      events: [cut, ...operations, ...timeouts, last].map((each) => each.event),
      lanes: ['c1', 'c2', 'c3', 'c4', 'n2', 'n1', 'n3', 'n4', 'n5'].map(node),
      subject: '',
      values: [],
      marks: timeouts.map((each, place) =>
        all.mark(each, `term ${place + 2}`, -1, `became candidate in term ${place + 2}`)(),
      ),
      contradiction: '',
      bars: operations.map((each, place) => ({
        node: each.node,
        from: each.time,
        to: 18.3 * SECOND,
        text: `put k${place} = c${place + 1}-40`,
        result: 'unknown',
        state: 'unknown' as const,
        culprit: false,
      })),
      gaps: [{ from: 4.05 * SECOND, to: 18.25 * SECOND, text: 'nothing got done for 14.2 s' }],
    },
  });
}

/** A handler throws. */
function exception(): RunData {
  const all = new Recording(3, 2);
  traffic(all, { until: 0.8 * SECOND, operations: 30, leader: 'n1', random: random(5) });
  const asked = all.event(0.81 * SECOND, 'c2', 'operation', 'CompareAndSet');
  const onN1 = all.send(asked, 'n1', 'ClientRequest', 5_000);
  const onN3 = all.send(onN1, 'n3', 'AppendEntries', 7_000, { down: true });
  const packed = all.finish();
  const node = (name: string) => all.node(name);
  const frame = (name: string, line: number) =>
    `\tat dev.faultline.protocols.raft.${name}(RaftNode.java:${line})`;
  return run({
    ...packed,
    scenario: 'apply-throws',
    check: 'no exception',
    headline: 'n3 threw IndexOutOfBoundsException while it handled AppendEntries',
    opening: 'exception',
    stack: [
      'java.lang.IndexOutOfBoundsException: Index 9 out of bounds for length 9',
      frame('RaftLog.entry', 88),
      frame('RaftNode.appendEntries', 231),
      frame('RaftNode.receive', 142),
      '\tat dev.faultline.node.Machine.handle(Machine.java:310)',
    ].join('\n'),
    leaders: [{ node: node('n1'), term: 1, role: 'leads term 1', from: 0, to: packed.end }],
    story: {
      steps: [
        {
          text: 'c2 asked n1 to replace k4.',
          events: [asked.event, onN1.event],
          time: asked.time,
          culprit: false,
        },
        {
          text: 'n3 received AppendEntries and threw IndexOutOfBoundsException.',
          events: [onN3.event],
          time: onN3.time,
          culprit: true,
        },
      ],
      events: [asked.event, onN1.event, onN3.event],
      lanes: ['c2', 'n1', 'n3'].map(node),
      subject: '',
      values: [],
      marks: [all.mark(onN3, 'exception', -1, 'threw IndexOutOfBoundsException', true)()],
      contradiction: '',
      bars: [],
      gaps: [],
    },
  });
}

/** Forty faults, and all is well. */
/** A hundred servers whose operations were counted; requests pile up at the third. */
function underLoad(): RunData {
  const run = passing();
  const windows = <T>(value: T) => Array.from({ length: 60 }, () => value);
  const rows = Array.from({ length: 100 }, (_, place) => ({
    name: `n${place + 1}`,
    values: windows(place === 2 ? 40 : 1),
    down: place === 0 ? [...windows(0).keys()] : [],
  }));
  return {
    ...run,
    faults: [],
    leaders: [],
    nodes: [...run.nodes, ...rows.slice(5).map(({ name }) => ({ name, kind: 'server' as const }))],
    operations: { ...run.operations, rows: 0 },
    load: {
      window: SECOND,
      traffic: windows({ due: 100, succeeded: 90, p50: 5_000, p99: 80_000, max: SECOND }),
      curves: [
        {
          measure: 'queue length',
          whose: 'mean of servers',
          values: windows(1.39),
          worst: [rows[2]],
        },
      ],
      maps: [{ measure: 'queue length', caption: 'queue length', bounds: [0, 1, 10, 100], rows }],
      latencyLimits: [{ at: 300_000, text: 'p99 limit 300 ms' }],
      success: {
        window: SECOND,
        due: windows(100),
        succeeded: windows(90),
        good: windows(90),
        heights: windows(28),
        goodHeights: windows(28),
        nines: true,
        ticks: [
          { at: 0, text: '0 %' },
          { at: 28, text: '90 %' },
          { at: 56, text: '99 %' },
          { at: 100, text: '100 %' },
        ],
        limits: [{ at: 56, text: 'limit 99 %' }],
      },
    },
  };
}

function passing(): RunData {
  const all = new Recording(5, 4);
  const draw = random(11);
  const until = 60 * SECOND;
  traffic(all, { until, operations: 2_000, leader: 'n1', random: draw });
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const faults: FaultData[] = Array.from({ length: 40 }, (_, place) => {
    const name = servers[Math.floor(draw() * servers.length)];
    const from = Math.round(((place + draw()) * until) / 42);
    const to = Math.round(from + (0.2 + draw() * 2.5) * SECOND);
    const kind = ['crash', 'pause', 'partition', 'disk', 'clock', 'delay'][place % 6];
    const began = all.event(from, name, 'fault', kind);
    const victim = all.node(name);
    const others = servers.map((each) => all.node(each)).filter((each) => each !== victim);
    const cut = kind === 'partition';
    return Object.defineProperty(
      fault(
        kind,
        cut ? `partition ${name} | the others` : `${kind} ${name}`,
        cut ? [victim, ...others] : [victim],
        from,
        to,
        {
          sides: cut ? [[victim], others] : [],
          skipped: place === 13 ? 'n2 was down already' : '',
        },
      ),
      'event',
      { get: () => began.event, enumerable: true },
    );
  });
  const packed = all.finish();
  return run({
    ...packed,
    scenario: 'many-faults',
    verdict: 'pass',
    headline: 'All checks passed while 40 faults struck',
    opening: 'faults',
    measured: 55 * SECOND,
    leaders: [
      { node: all.node('n1'), term: 1, role: 'leads term 1', from: 0.1 * SECOND, to: 21 * SECOND },
      { node: all.node('n4'), term: 2, role: 'leads term 2', from: 22 * SECOND, to: until },
    ],
    faults,
  });
}

/** A violation at the end of a long run. */
function large(events: number): RunData {
  const all = new Recording(5, 8);
  const until = 600 * SECOND;
  // An operation takes seven events.
  traffic(all, { until, operations: Math.ceil(events / 7), leader: 'n1', random: random(7) });
  const asked = all.event(until, 'c1', 'operation', 'Put');
  const first = all.send(asked, 'n1', 'ClientRequest', 5_000);
  const second = all.send(first, 'n2', 'AppendEntries', 7_000);
  const third = all.send(second, 'n1', 'AppendAccepted', 6_000);
  const packed = all.finish();
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'].map((name) => all.node(name));
  return run({
    ...packed,
    scenario: 'long',
    check: 'state machine safety',
    headline: 'n1 and n2 applied different entries 9000',
    notes: ['Facts and messages are kept of the last 20,000 events.'],
    leaders: Array.from({ length: 60 }, (_, place) => ({
      node: servers[place % 5],
      term: place + 1,
      role: `leads term ${place + 1}`,
      from: place * 10 * SECOND,
      to: (place * 10 + 9) * SECOND,
    })),
    faults: Array.from({ length: 60 }, (_, place) =>
      fault(
        'crash',
        `crash n${(place % 5) + 1}`,
        [servers[place % 5]],
        (place * 10 + 9) * SECOND,
        (place * 10 + 12) * SECOND,
      ),
    ),
    story: {
      faults: [],
      steps: [
        {
          text: 'n1 applied entry 9000 of term 59.',
          events: [first.event],
          time: first.time,
          culprit: false,
        },
        {
          text: 'n2 applied entry 9000 of term 60.',
          events: [second.event],
          time: second.time,
          culprit: true,
        },
      ],
      events: [asked, first, second, third].map((each) => each.event),
      lanes: ['c1', 'n1', 'n2'].map((name) => all.node(name)),
      subject: 'entry 9000',
      values: ['term 59', 'term 60'],
      marks: [
        all.mark(first, '9000', 0, 'applied entry 9000 of term 59', true)(),
        all.mark(second, '9000', 1, 'applied entry 9000 of term 60', true)(),
      ],
      contradiction: 'term 59 ≠ term 60',
      bars: [],
      gaps: [],
    },
  });
}

/** Clients ask a leader, which asks two others: seven events for each operation. */
function traffic(
  all: Recording,
  how: { until: number; operations: number; leader: string; random: () => number },
): void {
  const { random: draw } = how;
  const clients = all.nodes.filter((node) => node.kind === 'client').map((node) => node.name);
  const servers = all.nodes.filter((node) => node.kind === 'server').map((node) => node.name);
  const followers = servers.filter((name) => name !== how.leader);
  for (const name of servers) {
    all.event(0, name, 'start', 'start', {
      state: { role: name === how.leader ? 'leader' : 'follower', term: '1', commitIndex: '0' },
    });
  }
  const delay = () => 1_000 + Math.round(draw() * 9_000);
  for (let place = 0; place < how.operations; place++) {
    const time = Math.round(((place + draw()) * (how.until - 60_000)) / how.operations) + 10;
    const client = clients[place % clients.length];
    const text = `put k${place % 20} = ${client}-${place}`;
    const asked = all.event(time, client, 'operation', 'Put', { content: text });
    const written = all.send(asked, how.leader, 'ClientRequest', delay(), {
      facts: [['Appended', `appended entry ${place} of term 1`]],
      content: `ClientRequest[${text}]`,
    });
    const snapshots = [0, 1].map((which) => followers[(place + which) % followers.length]);
    const accepted = snapshots.map((copy) => {
      const copied = all.send(written, copy, 'AppendEntries', delay(), {
        facts: [['Appended', `appended entry ${place} of term 1`]],
      });
      return all.send(copied, how.leader, 'AppendAccepted', delay());
    });
    if (place % 17 === 0) all.lose(written, snapshots[0], 'AppendEntries', delay(), 'lost');
    Object.assign(accepted[0].state, { commitIndex: `${place}` });
    const answered = all.send(accepted[0], client, 'Answer', delay());
    all.operation(asked, answered, text, 'ok');
  }
}

/** Draws from [0, 1), the same each time. */
function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff;
    return state / 0x80000000;
  };
}
