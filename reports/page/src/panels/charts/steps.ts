import type { PlotArea } from './plot-area.ts';

/** Draws and looks up series that have one value per window of the fault phase. */
export class Steps {
  constructor(
    private readonly window: number,
    private readonly until: number,
  ) {}

  /** Returns the value at a time. */
  at<T>(values: T[], time: number): T | undefined {
    return time < this.until ? values[Math.floor(time / this.window)] : undefined;
  }

  /** Returns the start of a window; the last window ends with the fault phase. */
  start(index: number): number {
    return Math.min(index * this.window, this.until);
  }

  perSecond(count: number, index: number): number {
    return (count * 1e6) / Math.max(1, this.start(index + 1) - this.start(index));
  }

  /** Fills one window, aligned to whole pixels so that neighbours leave no seam. */
  cell(area: PlotArea, index: number, top: number, bottom: number): void {
    const [left, right] = [index, index + 1].map((each) => Math.round(area.x(this.start(each))));
    area.pen.fillRect(left, Math.round(top), right - left, Math.round(bottom) - Math.round(top));
  }

  /** Fills the area below a series, down to another one or to 0. */
  area(area: PlotArea, values: number[], colour: string, lower: number[] = []): void {
    area.pen.fillStyle = colour;
    for (const [index, value] of values.entries())
      this.cell(area, index, area.y(value), area.y(lower[index] ?? 0));
  }

  /** Draws a step line, with a gap where a value is NaN. */
  line(area: PlotArea, values: number[], colour: string): void {
    const { pen } = area;
    pen.beginPath();
    values.forEach((value, index) => {
      if (Number.isNaN(value)) return;
      const [x, y] = [area.x(this.start(index)), area.y(value)];
      if (Number.isNaN(values[index - 1])) pen.moveTo(x, y);
      pen.lineTo(x, y);
      pen.lineTo(area.x(this.start(index + 1)), y);
    });
    pen.strokeStyle = colour;
    pen.lineWidth = 1.5;
    pen.stroke();
  }
}
