import type { Label } from '../../data.ts';
import type { Sheet } from './sheet.ts';

/** The place of each of the `ENDINGS` in the palette of the page. */
export const ENDING_COLOURS = [0, 1, 3, 2, 5, 4];

/** A chart over time. All have the same stretch of time, and axes of the same width. */
export interface Chart {
  title: string;
  /** How many pixels its ground is high. */
  height: number;
  /** Does it paint the same however high it is? */
  rigid?: boolean;
  /** Explains the colours: how many operations had each of the `ENDINGS`. */
  endings?: number[];
  /** Explains other colours, each as CSS has it. */
  key?: { colour: string; text: string }[];
  /** Where labels stand on an axis of so many pixels, if not at round values. */
  ticks?(height: number): number[];
  /** The values from bottom to top, for the shown stretch of time. */
  range(from: number, to: number): [number, number];
  logarithmic?: boolean;
  /** What checks allow, drawn as lines. */
  limits?: Label[];
  /** A value beside the axis; without it the axis says nothing. */
  label?(value: number): string;
  paint(sheet: Sheet): void;
  /** What there was at a moment; `reach` is a few pixels in time. */
  tell(time: number, reach: number): string;
  /** What lies under the pointer, if anything. */
  find?(sheet: Sheet, x: number, y: number): Found | undefined;
}

export interface Found {
  text: string;
  /** Chosen by a click; 0 for none. */
  event: number;
}
