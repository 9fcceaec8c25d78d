import type { FaultData, Mark, Story } from '../data.ts';
import { KINDS } from '../data.ts';
import { eventOf } from '../operation.ts';
import type { Run } from '../run.ts';
import { downtimesOf } from './downtime.ts';

/** A point on a lane: an event with the story's facts about it. */
export interface LanePoint {
  event: number;
  node: number;
  time: number;
  marks: Mark[];
  /** Whether the node crashed or paused here. */
  downtime?: boolean;
}

/** A message from one lane to another. */
export interface Arrow {
  /** The event that received the message, or the one that sent it if it was lost. */
  event: number;
  from: { node: number; time: number };
  to: { node: number; time: number };
  /** The type of the message. */
  label: string;
  /** Whether the message led to the violation, is only context, or was lost. */
  role: 'cause' | 'context' | 'lost';
}

/** The events of a story as points and arrows. */
export interface Scene {
  spots: LanePoint[];
  arrows: Arrow[];
  faults: FaultData[];
  /** The story's time range. */
  from: number;
  to: number;
}

const SYNC = KINDS.indexOf('sync');
const MESSAGE = KINDS.indexOf('message');
const FAULTS = [KINDS.indexOf('fault'), KINDS.indexOf('fault ends')];

/** The most lost messages to draw; more would hide the delivered ones. */
const MAX_LOST = 12;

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
    // A story of operations includes every reply of a quorum, though only the last is a cause.
    const role =
      chain.has(row) || ['operations', 'moment'].includes(run.data.opening) ? 'cause' : 'context';
    const label = run.data.names[run.steps.type[row]];
    return [{ event: run.steps.event[row], from, to, label, role }];
  });
  const all = [...arrows, ...lostOf(run, known, timeOf)].filter(
    ({ from, to }) => shown.has(from.node) && shown.has(to.node) && from.node !== to.node,
  );
  const spots = spotsOf(run, rows, timeOf).filter(
    (spot) => shown.has(spot.node) && isRelevant(spot, run.data.story, all),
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
  const faults = story.faults
    .map((index) => run.data.faults[index])
    .filter((fault) => fault.from <= to && fault.to >= from);
  const downtimes = downtimesOf(faults)
    .filter(({ node, from: time }) => shown.has(node) && time >= from)
    .map(({ node, from: time, event }) => ({ event, node, time, marks: [], downtime: true }));
  return { spots: [...spots, ...downtimes], arrows: all, faults, from, to };
}

/** Returns the point at which an event is drawn; several events may share one. */
export function spotOf({ spots }: Scene, event: number | undefined): LanePoint | undefined {
  return (
    spots.find((spot) => spot.event === event) ??
    spots.find((spot) => spot.marks.some((mark) => mark.event === event))
  );
}

/** Returns a time range three times as long as the story, centred on it. */
export function around({ from, to }: Scene, end: number): [number, number] {
  const length = Math.max(to - from, 1_000);
  const start = Math.max(0, Math.min(from - length, end - 3 * length));
  return [start, Math.min(end, start + 3 * length)];
}

/** Omits unlabelled dots that lie on a bar, or that belong to no step and no arrow. */
function isRelevant(spot: LanePoint, story: Story, arrows: Arrow[]): boolean {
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
 * Moves each sync event to the time of the message that requested it, so that both share one point,
 * unless their node did something in between.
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

function spotsOf(run: Run, rows: number[], timeOf: (row: number) => number): LanePoint[] {
  const marksOf = (event: number) =>
    run.data.story.marks
      .filter((mark) => mark.event === event)
      .map((mark) => ({ ...mark, label: mark.label || mark.words.split(' ')[0] }));
  const spots = new Map<string, LanePoint>();
  for (const row of rows) {
    const event = run.steps.event[row];
    const own = { event, node: run.steps.node[row], time: timeOf(row), marks: [] as Mark[] };
    const marks = marksOf(event);
    // A fault event has no node; it is drawn on the nodes that it affected.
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

/** Adds a label to a point, unless the point already has an equal one. */
function add(spot: LanePoint, mark: Mark): void {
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

/** Returns the rows in the causal chains of the conflicting items. */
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
  for (let place = 0; place < lost.rows && arrows.length < MAX_LOST; place++) {
    const sent = run.row(lost.event[place]);
    if (!rows.has(sent)) continue;
    arrows.push({
      event: lost.event[place],
      from: { node: lost.from[place], time: timeOf(sent) },
      to: { node: lost.to[place], time: lost.time[place] },
      label: run.data.names[lost.type[place]],
      role: 'lost',
    });
  }
  return arrows;
}
