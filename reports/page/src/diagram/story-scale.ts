import type { Bar, Mark, Story } from '../data.ts';
import { barText } from '../operation.ts';
import { compressTime, type MinDistance, type Scale } from './compress-time.ts';
import { type LanePoint, type Scene, spotOf } from './scene.ts';

export const CHIP_HEIGHT = 18;
/** The minimum distance between two items on a lane. */
const SPACING = 7;
/** The minimum extent of an arrow on the time axis, so that its direction is visible. */
const ARROW = 16;
const NUMBER = 26;
/** The width of the ring around a conflicting item. */
export const EDGE = 6;
/** The minimum length of a bar whose label is outside it. */
const BAR = 14;

/** Measures the labels of a story. */
export interface Measure {
  vertical: boolean;
  /** The width of a text on a mark or bar. */
  text(text: string): number;
}

export interface StoryScale {
  scale: Scale;
  /** Returns whether a mark has room for its label; the others are drawn small. */
  labelled(mark: Mark): boolean;
  /** The level of label omission; 0 means that everything is labelled. */
  level: number;
}

/** Returns the levels of label omission, from labelling everything to only the culprits. */
function levelsOf(story: Story): { mark(mark: Mark): boolean; bar(bar: Bar): boolean }[] {
  const first = new Set(story.steps.map((step) => step.events[0]));
  return [
    { mark: () => true, bar: () => true },
    { mark: () => true, bar: (bar) => bar.culprit },
    { mark: (mark) => mark.culprit || first.has(mark.event), bar: (bar) => bar.culprit },
    { mark: (mark) => mark.culprit, bar: () => false },
  ];
}

/** Factors that shrink the preferred spacing; the second list is the last resort. */
const SPACING_FACTORS = [1, 0.6, 0.35];
/** Without marks, the labels of arrows need the room that idle time would get. */
const WIDER_FACTORS = [3, 2, 1.4];
const FALLBACK_FACTORS = [0.2, 0.1, 0.05];

/**
 * Positions the times of a story so that labels do not overlap. If space is short, it reduces the
 * spacing and then omits the least important labels. Returns null if that is not enough.
 */
export function storyScale(
  scene: Scene,
  story: Story,
  measure: Measure,
  start: number,
  end: number,
): StoryScale | null {
  const moments = momentsOf(scene, story);
  const levels = levelsOf(story);
  for (const [level, { mark: labelled, bar }] of levels.entries()) {
    for (const close of level === levels.length - 1
      ? [...SPACING_FACTORS, ...FALLBACK_FACTORS]
      : [...(story.marks.length === 0 ? WIDER_FACTORS : []), ...SPACING_FACTORS]) {
      const sizeOf = (spot: LanePoint) =>
        spotSize(spot, measure, labelled) * (spot.marks.some(labelled) ? 1 : Math.min(1, close));
      const halves = new Map(moments.map((moment) => [moment, EDGE]));
      for (const spot of scene.spots) {
        const half = sizeOf(spot) / 2 + EDGE;
        halves.set(spot.time, Math.max(half, halves.get(spot.time) ?? 0));
      }
      const distances = [
        ...pointDistances(scene.spots, sizeOf, Math.min(1, close)),
        ...numberDistances(story, scene, close),
        ...scene.arrows.map(({ from, to }) => ({
          from: from.time,
          to: to.time,
          pixels: ARROW * close,
        })),
        ...story.bars.map((each) => ({
          from: each.from,
          to: each.to,
          pixels: bar(each) ? measure.text(barText(each)) + 14 : BAR * close,
        })),
      ];
      const scale = compressTime(moments, distances, halves, start, end);
      if (scale) return { scale, labelled, level };
    }
  }
  return null;
}

/** The fallback scale, which ignores all labels and spacing. */
export function tightScale(scene: Scene, story: Story, start: number, end: number): StoryScale {
  const scale = compressTime(momentsOf(scene, story), [], new Map(), start + 8, end - 12) as Scale;
  return { scale, labelled: () => false, level: 4 };
}

/** Returns a point's extent on the time axis: that of its labels side by side, or of a dot. */
export function spotSize(
  spot: LanePoint,
  measure: Measure,
  labelled: (mark: Mark) => boolean,
): number {
  const sizes = spot.marks.map((mark) => markSize(mark, measure, labelled));
  return sizes.reduce((sum, size) => sum + size, 0) || 8;
}

export function markSize(mark: Mark, measure: Measure, labelled: (mark: Mark) => boolean): number {
  if (!labelled(mark)) return 10;
  return measure.vertical ? CHIP_HEIGHT + 2 : measure.text(mark.label) + 12;
}

function momentsOf(scene: Scene, story: Story): number[] {
  const times = [
    scene.from,
    scene.to,
    ...story.steps.map((step) => step.time),
    ...scene.spots.map((spot) => spot.time),
    ...scene.arrows.flatMap(({ from, to }) => [from.time, to.time]),
    ...story.bars.flatMap((bar) => [bar.from, bar.to]),
    ...story.gaps.flatMap((gap) => [gap.from, gap.to]),
    ...scene.faults.flatMap((fault) => [fault.from, fault.to]),
  ].filter((time) => time >= scene.from && time <= scene.to);
  return [...new Set(times)].sort((a, b) => a - b);
}

function pointDistances(
  spots: LanePoint[],
  sizeOf: (spot: LanePoint) => number,
  close: number,
): MinDistance[] {
  const latest = new Map<number, LanePoint>();
  const distances: MinDistance[] = [];
  for (const spot of [...spots].sort((a, b) => a.time - b.time)) {
    const before = latest.get(spot.node);
    if (before) {
      const pixels = (sizeOf(before) + sizeOf(spot)) / 2 + SPACING * close;
      distances.push({ from: before.time, to: spot.time, pixels });
    }
    latest.set(spot.node, spot);
  }
  return distances;
}

/** Returns the minimum distances that keep the step numbers apart. */
function numberDistances(story: Story, scene: Scene, close: number): MinDistance[] {
  const times = story.steps
    .map((step) => stepTime(step.events[0], step.time, scene))
    .sort((a, b) => a - b);
  return times
    .slice(1)
    .map((time, place) => ({ from: times[place], to: time, pixels: NUMBER * Math.min(1, close) }));
}

/** Returns the time at which a step's number is drawn: that of its first event's point. */
export function stepTime(event: number | undefined, time: number, scene: Scene): number {
  return spotOf(scene, event)?.time ?? time;
}
