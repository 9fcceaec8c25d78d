import type uPlot from 'uplot';
import { type Colours, readColours } from '../../diagram/colours.ts';

/** How far markers may extend beyond the plot area, in pixels. */
const OVERFLOW = 4;

/** The area between a chart's axes, in CSS pixels, with methods to draw on it. */
export class PlotArea {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
  readonly from: number;
  readonly to: number;
  readonly colours: Colours;
  private readonly ratio = devicePixelRatio;

  constructor(
    private readonly plot: uPlot,
    readonly pen = plot.ctx,
  ) {
    const { left, top, width, height } = plot.bbox;
    this.left = left / this.ratio;
    this.top = top / this.ratio;
    this.width = width / this.ratio;
    this.height = height / this.ratio;
    this.from = plot.scales.x.min ?? 0;
    this.to = plot.scales.x.max ?? 1;
    this.colours = readColours(plot.root);
  }

  /** Runs a painter clipped to the area, and then restores the canvas state. */
  paint(painter: (area: PlotArea) => void): void {
    this.pen.save();
    this.pen.scale(this.ratio, this.ratio);
    this.pen.beginPath();
    this.pen.rect(
      this.left - OVERFLOW,
      this.top - OVERFLOW,
      this.width + 2 * OVERFLOW,
      this.height + OVERFLOW,
    );
    this.pen.clip();
    painter(this);
    this.pen.restore();
  }

  x(time: number): number {
    return this.left + ((time - this.from) / (this.to - this.from)) * this.width;
  }

  y(value: number): number {
    return this.plot.valToPos(value, 'y', true) / this.ratio;
  }

  /** Fills a time range over the full height, at least one pixel wide. */
  band(from: number, to: number, colour: string): void {
    this.box(from, to, this.top, this.height, colour);
  }

  /** Fills a time range at a given height, and returns its left edge and width. */
  box(from: number, to: number, top: number, height: number, colour: string): [number, number] {
    const left = Math.max(this.x(from), this.left - OVERFLOW);
    const right = Math.min(this.x(to), this.left + this.width + OVERFLOW);
    const width = Math.max(1, right - left);
    this.pen.fillStyle = colour;
    if (right >= this.left - OVERFLOW) this.pen.fillRect(left, top, width, height);
    return [left, width];
  }
}
