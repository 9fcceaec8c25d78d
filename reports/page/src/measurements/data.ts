import type { Label } from '../common-data.ts';

/**
 * What a system's own meters measured. Times are microseconds. Other values come as text, and as a
 * position from 0 at the start of their axis to 1 at its end.
 */
export interface MeasurementsData {
  /** Worded as in the terminal. */
  rows: { name: string; items: string[]; hasSentences: boolean }[];
  /** `caveat` says why a value is a lower bound or missing; it is empty for an exact one. */
  values: { name: string; text: string; caveat: string }[];
  series: SeriesData[];
  timelines: TimelineData[];
  plots: PlotData[];
  /** Until when the charts have something to show; 0 if the system does not say. */
  until: number;
  /** The word for operations that did not succeed. */
  lostOperations: string;
}

export interface SeriesData {
  title: string;
  ticks: Label[];
  lines: {
    name: string;
    /** The palette index; -1 for the lower lines of a chart that has many. */
    colour: number;
    /** Each holds until the next; one without a position begins a gap. */
    points: [time: number, position?: number, text?: string][];
  }[];
}

export interface TimelineData {
  title: string;
  kinds: string[];
  /** For a state timeline, the severity of each kind, from 0 for the best to 3. */
  severities?: number[] | null;
  lanes: { name: string; firstRow: number; rows: number }[];
  /** `kind` is an index of `kinds`. The intervals of a row do not overlap. */
  intervals: { row: number; kind: number; from: number; to: number; label: string }[];
}

/** A curve or bars: a plot whose x axis is not the time of the run. */
export interface PlotData {
  title: string;
  /** The position at which bars begin; null for a curve. */
  barsFrom: number | null;
  xLabel: string;
  xTicks: Label[];
  yTicks: Label[];
  marks: { x: number; y: number; text: string }[];
}
