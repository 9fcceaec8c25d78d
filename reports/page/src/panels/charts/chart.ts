import type { Label } from '../../common-data.ts';
import type { PlotArea } from './plot-area.ts';

/** A chart over time. All charts share the time range and the axis width. */
export interface Chart {
  title: string;
  /** The height of the plot area, in pixels. */
  height: number;
  /** Whether the height is fixed, because the content does not scale. */
  fixedHeight?: boolean;
  /** The legend's entries for markers, with CSS colours. */
  marks?: { colour: string; symbol: string; text: string }[];
  /** Further legend entries, with CSS colours. */
  key?: { colour: string; text: string }[];
  /** Returns custom tick values for an axis of this height; the default is round values. */
  ticks?(height: number): number[];
  /** Returns the value range from bottom to top, for the visible time range. */
  range(from: number, to: number): [number, number];
  logarithmic?: boolean;
  /** The limits of the checks, drawn as lines. */
  limits?: Label[];
  /** Formats a tick value; without it, the axis has no labels. */
  label?(value: number): string;
  paint(area: PlotArea): void;
  /** Describes the values at a time; `reach` is the tolerance, a few pixels converted to time. */
  describe(time: number, reach: number): string;
  /** Returns the item under the pointer, if any. */
  find?(area: PlotArea, x: number, y: number): Found | undefined;
}

export interface Found {
  text: string;
  /** The event that a click selects; 0 for none. */
  event: number;
}
