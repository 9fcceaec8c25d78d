/** A rectangle on the canvas. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

/** Tracks the occupied rectangles, so that labels do not overlap. */
export class Occupancy {
  private readonly taken: Box[] = [];

  constructor(
    private readonly width: number,
    private readonly height: number,
  ) {}

  take(box: Box): void {
    this.taken.push(box);
  }

  /** Reserves the first free box among the candidates; returns undefined if none is free. */
  takeFirst(boxes: Box[]): Box | undefined {
    const free = boxes.find((box) => this.isFree(box));
    if (free) this.take(free);
    return free;
  }

  /** Returns the box, moved so that it lies fully inside the canvas. */
  inside(box: Box): Box {
    return {
      ...box,
      x: Math.max(2, Math.min(box.x, this.width - box.width - 2)),
      y: Math.max(2, Math.min(box.y, this.height - box.height - 2)),
    };
  }

  isFree(box: Box): boolean {
    return (
      box.x >= 0 &&
      box.y >= 0 &&
      box.x + box.width <= this.width &&
      box.y + box.height <= this.height &&
      !this.taken.some((other) => overlap(box, other))
    );
  }
}

function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}
