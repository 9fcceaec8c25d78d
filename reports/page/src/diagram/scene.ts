import type { FaultData, Mark, Story } from '../data.ts';
import { KINDS } from '../data.ts';
import { eventOf } from '../operation.ts';
import type { Run } from '../run.ts';
import { strikesOf } from './strikes.ts';

/** Something that happened on a lane, with the facts that the story is about. */
export interface Spot {
  event: number;
  node: number;
  time: number;
  marks: Mark[];
  /** Did its node crash or pause here? */
  strike?: boolean;
}

/** A message from one lane to another. */
export interface Arrow {
  /** The event in which it arrived; that which sent it when it got lost. */
  event: number;
  from: { node: number; time: number };
  to: { node: number; time: number };
  /** Did it lead to the violation, is it context, or did it reach nobody? */
  role: 'cause' | 'context' | 'lost';
}

/** The events of a story as spots and arrows. */
export interface Scene {
  spots: Spot[];
  arrows: Arrow[];
  faults: FaultData[];
  /** The first and the last moment. */
  from: number;
  to: number;
}

const SYNC = KINDS.indexOf('sync');
const MESSAGE = KINDS.indexOf('message');
const FAULTS = [KINDS.indexOf('fault'), KINDS.indexOf('fault ends')];

/** More lost messages than these would hide the others. */
const MOST_LOST = 12;

export function sceneOf(run: Run): Scene {
  const { story } = run.data;
  const rows = story.events.map((event) => run.row(event)).filter((row) => row >= 0);
  const shown = new Set(story.lanes);
  const moments = momentsOf(run, rows);
  const timeOf = (row: number) => moments.get(row) ?? run.steps.time[row];
  const known = new Set(rows);
  const chain = chainOf(run, known);
  const arrows = rows.flatMap((row): Arrow[] => {
    const cause = run.causeRow(row);
    if (run.steps.kind[row] !== MESSAGE || !known.has(cause)) return [];
    const from = { node: run.steps.node[cause], time: timeOf(cause) };
    const to = { node: run.steps.node[row], time: timeOf(row) };
    // A story of operations has every reply of a quorum, though only the last is a cause.
    const role = chain.has(row) || run.data.opening === 'operations' ? 'cause' : 'context';
    return [{ event: run.steps.event[row], from, to, role }];
  });
  const all = [...arrows, ...lostOf(run, known, timeOf)].filter(
    ({ from, to }) => shown.has(from.node) && shown.has(to.node) && from.node !== to.node,
  );
  const spots = spotsOf(run, rows, timeOf).filter(
    (spot) => shown.has(spot.node) && matters(spot, run.data.story, all),
  );
  const times = [
    ...story.steps.map((step) => step.time),
    ...spots.map((spot) => spot.time),
    ...all.flatMap(({ from, to }) => [from.time, to.time]),
    ...story.bars.flatMap((bar) => [bar.from, bar.to]),
    ...story.gaps.flatMap((gap) => [gap.from, gap.to]),
  ];
  const from = times.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const to = times.reduce((a, b) => Math.max(a, b), 0);
  const faults = run.data.faults.filter(
    (fault) => fault.inStory && fault.from <= to && fault.to >= from,
  );
  const strikes = strikesOf(faults)
    .filter(({ node, from: time }) => shown.has(node) && time >= from)
    .map(({ node, from: time, event }) => ({ event, node, time, marks: [], strike: true }));
  return { spots: [...spots, ...strikes], arrows: all, faults, from, to };
}

/** Where an event is drawn: several may share a spot. */
export function spotOf({ spots }: Scene, event: number | undefined): Spot | undefined {
  return (
    spots.find((spot) => spot.event === event) ??
    spots.find((spot) => spot.marks.some((mark) => mark.event === event))
  );
}

/** A stretch of the run that is three times as long as the story, which stands in its middle. */
export function around({ from, to }: Scene, end: number): [number, number] {
  const length = Math.max(to - from, 1_000);
  const start = Math.max(0, Math.min(from - length, end - 3 * length));
  return [start, Math.min(end, start + 3 * length)];
}

/** A dot that nothing is said of and no arrow touches is only in the way, and so is one on a bar. */
function matters(spot: Spot, story: Story, arrows: Arrow[]): boolean {
  const onBar = story.bars.some(
    (bar) => bar.node === spot.node && bar.from <= spot.time && spot.time <= bar.to,
  );
  const isHere = (end: Arrow['from']) => end.node === spot.node && end.time === spot.time;
  return (
    spot.marks.length > 0 ||
    (!onBar &&
      (story.steps.some((step) => step.events.includes(spot.event)) ||
        arrows.some(({ from, to }) => isHere(from) || isHere(to))))
  );
}

/**
 * A sync is an event of its own, a moment after the message that asked for it: both stand where
 * the message does, unless their node did something in between.
 */
function momentsOf(run: Run, rows: number[]): Map<number, number> {
  const { steps } = run;
  const moments = new Map<number, number>();
  const latest = new Map<number, number>();
  for (const row of rows) {
    const node = steps.node[row];
    const before = latest.get(node);
    if (steps.kind[row] === SYNC && before !== undefined && run.causeRow(row) === before) {
      moments.set(row, moments.get(before) ?? steps.time[before]);
    }
    latest.set(node, row);
  }
  return moments;
}

function spotsOf(run: Run, rows: number[], timeOf: (row: number) => number): Spot[] {
  const marksOf = (event: number) =>
    run.data.story.marks
      .filter((mark) => mark.event === event)
      .map((mark) => ({ ...mark, label: mark.label || mark.words.split(' ')[0] }));
  const spots = new Map<string, Spot>();
  for (const row of rows) {
    const event = run.steps.event[row];
    const own = { event, node: run.steps.node[row], time: timeOf(row), marks: [] as Mark[] };
    const marks = marksOf(event);
    // A fault has no node of its own: it is drawn where it struck.
    if (marks.length === 0 && FAULTS.includes(run.steps.kind[row])) continue;
    const nodes = new Set([own.node, ...marks.map((mark) => mark.node)]);
    for (const node of nodes) {
      const key = `${node} ${own.time}`;
      const spot = spots.get(key) ?? { ...own, node, marks: [] };
      spots.set(key, spot);
      for (const mark of marks) {
        if (mark.node === node) add(spot, mark);
      }
    }
  }
  return [...spots.values()];
}

/** The same label twice says no more than once. */
function add(spot: Spot, mark: Mark): void {
  const same = spot.marks.findIndex(
    (each) => each.label === mark.label && each.value === mark.value,
  );
  if (same < 0) {
    spot.marks.push(mark);
  } else if (mark.culprit) {
    spot.marks[same] = mark;
  }
  if (mark.culprit) spot.event = mark.event;
}

/** The rows that led to what contradicts itself, cause by cause. */
function chainOf(run: Run, rows: Set<number>): Set<number> {
  const { story } = run.data;
  const culprits = [
    ...story.marks.filter((mark) => mark.culprit).map((mark) => mark.event),
    ...story.steps.filter((step) => step.culprit).flatMap((step) => step.events),
    ...story.bars.filter((bar) => bar.culprit).map((bar) => eventOf(run, bar)),
  ];
  const chain = new Set<number>();
  for (const event of culprits) {
    let row = run.row(event);
    while (row >= 0 && rows.has(row) && !chain.has(row)) {
      chain.add(row);
      row = run.causeRow(row);
    }
  }
  return chain;
}

function lostOf(run: Run, rows: Set<number>, timeOf: (row: number) => number): Arrow[] {
  const { lost } = run;
  const arrows: Arrow[] = [];
  for (let place = 0; place < lost.rows && arrows.length < MOST_LOST; place++) {
    const sent = run.row(lost.event[place]);
    if (!rows.has(sent)) continue;
    arrows.push({
      event: lost.event[place],
      from: { node: lost.from[place], time: timeOf(sent) },
      to: { node: lost.to[place], time: lost.time[place] },
      role: 'lost',
    });
  }
  return arrows;
}
