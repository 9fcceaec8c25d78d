import type { Sheet } from './sheet.ts';

/** Draws and finds values of which each window of the phase with faults has one. */
export class Steps {
  constructor(
    private readonly window: number,
    private readonly until: number,
  ) {}

  /** The value at a moment. */
  at<T>(values: T[], time: number): T | undefined {
    return time < this.until ? values[Math.floor(time / this.window)] : undefined;
  }

  /** When a window begins; the last one ends with the phase. */
  start(place: number): number {
    return Math.min(place * this.window, this.until);
  }

  perSecond(count: number, place: number): number {
    return (count * 1e6) / Math.max(1, this.start(place + 1) - this.start(place));
  }

  /** On whole pixels, so that neighbours leave no seam. */
  cell(sheet: Sheet, place: number, top: number, bottom: number): void {
    const [left, right] = [place, place + 1].map((each) => Math.round(sheet.x(this.start(each))));
    sheet.pen.fillRect(left, Math.round(top), right - left, Math.round(bottom) - Math.round(top));
  }

  area(sheet: Sheet, values: number[], colour: string): void {
    sheet.pen.fillStyle = colour;
    for (const [place, value] of values.entries())
      this.cell(sheet, place, sheet.y(value), sheet.y(0));
  }

  /** With a gap where a value is not a number. */
  line(sheet: Sheet, values: number[], colour: string): void {
    const { pen } = sheet;
    pen.beginPath();
    values.forEach((value, place) => {
      if (Number.isNaN(value)) return;
      const [x, y] = [sheet.x(this.start(place)), sheet.y(value)];
      if (Number.isNaN(values[place - 1])) pen.moveTo(x, y);
      pen.lineTo(x, y);
      pen.lineTo(sheet.x(this.start(place + 1)), y);
    });
    pen.strokeStyle = colour;
    pen.lineWidth = 1.5;
    pen.stroke();
  }
}
