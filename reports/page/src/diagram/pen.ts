import type { Colours } from './colours.ts';

/** A position in the diagram: along the time axis, and across the lanes. */
export type Place = [along: number, across: number];

export interface Stroke {
  colour: string;
  width?: number;
  dash?: number[];
}

export const FONT = 'system-ui, sans-serif';

/** Draws in time and lane coordinates, for both horizontal and vertical diagrams. */
export class Pen {
  constructor(
    readonly canvas: CanvasRenderingContext2D,
    readonly vertical: boolean,
    readonly colours: Colours,
  ) {}

  /** Converts a position to canvas coordinates. */
  xy([along, across]: Place): [number, number] {
    return this.vertical ? [across, along] : [along, across];
  }

  line(places: Place[], { colour, width = 1, dash = [] }: Stroke): void {
    const { canvas } = this;
    canvas.beginPath();
    for (const place of places) canvas.lineTo(...this.xy(place));
    this.stroke({ colour, width, dash });
  }

  stroke({ colour, width = 1, dash = [] }: Stroke): void {
    const { canvas } = this;
    canvas.strokeStyle = colour;
    canvas.lineWidth = width;
    canvas.setLineDash(dash);
    canvas.stroke();
    canvas.setLineDash([]);
  }

  /** Fills a rectangle between two corners. */
  area(from: Place, to: Place, fill: string | CanvasPattern, radius = 0): void {
    this.outline(from, to, radius);
    this.canvas.fillStyle = fill;
    this.canvas.fill();
  }

  frame(from: Place, to: Place, stroke: Stroke, radius = 0): void {
    this.outline(from, to, radius);
    this.stroke(stroke);
  }

  dot(place: Place, radius: number, fill: string): void {
    const { canvas } = this;
    canvas.beginPath();
    canvas.arc(...this.xy(place), radius, 0, 2 * Math.PI);
    canvas.fillStyle = fill;
    canvas.fill();
  }

  /** Draws a diagonal cross. */
  cross([along, across]: Place, size: number, stroke: Stroke): void {
    this.line(
      [
        [along - size, across - size],
        [along + size, across + size],
      ],
      stroke,
    );
    this.line(
      [
        [along - size, across + size],
        [along + size, across - size],
      ],
      stroke,
    );
  }

  private outline(from: Place, to: Place, radius: number): void {
    const [left, top] = this.xy(from);
    const [right, bottom] = this.xy(to);
    this.canvas.beginPath();
    this.canvas.roundRect(left, top, right - left, bottom - top, radius);
  }
}

/** Draws horizontal text at canvas coordinates. */
export function write(
  canvas: CanvasRenderingContext2D,
  text: string,
  x: number,
  y: number,
  how: { colour: string; size?: number; bold?: boolean; align?: CanvasTextAlign },
): void {
  canvas.font = font(how.size, how.bold);
  canvas.textAlign = how.align ?? 'left';
  canvas.textBaseline = 'middle';
  canvas.fillStyle = how.colour;
  canvas.fillText(text, x, y);
}

export function font(size = 12, bold = false): string {
  return `${bold ? '600 ' : ''}${size}px ${FONT}`;
}
