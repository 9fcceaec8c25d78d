import type { RunData } from '../src/data.ts';
import type { Box } from '../src/diagram/occupancy.ts';
import { paintStory } from '../src/diagram/paint-story.ts';
import { Pen } from '../src/diagram/pen.ts';
import { sceneOf } from '../src/diagram/scene.ts';
import { type StoryLayout, storyLayout } from '../src/diagram/story-layout.ts';
import { Run } from '../src/run.ts';

const LETTER = 6;

export interface Drawing {
  layout: StoryLayout;
  /** Every text where it stands, except on rotated ground. */
  texts: (Box & { text: string })[];
  /** Points on the curves between what contradicts itself. */
  curves: [number, number][];
}

/** Draws the story of a run on a canvas that only takes notes. */
export async function drawn(data: RunData, vertical = false): Promise<Drawing> {
  const texts: Drawing['texts'] = [];
  const curves: Drawing['curves'] = [];
  let at: [number, number] = [0, 0];
  let moved: [number, number] = [0, 0];
  const notes = {
    canvas: { width: 700, height: 500 },
    textAlign: 'left',
    measureText: (text: string) => ({ width: text.length * LETTER }),
    save: () => {},
    restore: () => {
      moved = [0, 0];
    },
    translate: (x: number, y: number) => {
      moved = [x, y];
    },
    moveTo: (x: number, y: number) => {
      at = [x, y];
    },
    bezierCurveTo: (bx: number, by: number, cx: number, cy: number, dx: number, dy: number) => {
      for (let t = 0; t <= 1; t += 0.02) {
        const weights = [(1 - t) ** 3, 3 * (1 - t) ** 2 * t, 3 * (1 - t) * t * t, t ** 3];
        const along = (...values: number[]) =>
          values.reduce((sum, value, place) => sum + value * weights[place], 0);
        curves.push([along(at[0], bx, cx, dx), along(at[1], by, cy, dy)]);
      }
    },
    fillText: (text: string, x: number, y: number) => {
      const width = text.length * LETTER;
      const left = moved[0] + x - (notes.textAlign === 'center' ? width / 2 : 0);
      texts.push({ text, x: left, y: moved[1] + y - 5, width, height: 10 });
    },
  };
  const canvas = new Proxy(notes as Record<string | symbol, unknown>, {
    get: (known, name) => known[name] ?? (() => {}),
  }) as unknown as CanvasRenderingContext2D;
  const colours = new Proxy(
    { values: [] },
    { get: (known, name) => Reflect.get(known, name) ?? '' },
  );
  const run = await Run.load(data);
  const measure = { vertical, text: (text: string) => text.length * LETTER };
  const layout = storyLayout(data, sceneOf(run), vertical ? 390 : 700, 500, measure);
  paintStory(new Pen(canvas, vertical, colours as never), data, layout, data.end);
  return { layout, texts, curves };
}
