import type { Frame } from './frame.ts';
import type { Occupancy } from './occupancy.ts';
import { isDrawn } from './paint-arrows.ts';
import { font, type Pen, write } from './pen.ts';
import type { Arrow } from './scene.ts';

/** Arrows of one type that are closer than this, in pixels, share a label. */
const SAME_ROUND = 70;
const SIZE = 11;
const HEIGHT = 14;
/** The distances from the sender's lane at which a label is tried, in gaps between lanes. */
const OFFSETS = [0.5, 0.3, 0.7, 1.5, 1.3, 1.7];

/** Writes the type of each message on its arrow, where there is room; once for a broadcast or its replies. */
export function paintArrowLabels(pen: Pen, frame: Frame, arrows: Arrow[], space: Occupancy): void {
  const labelled: { label: string; along: number }[] = [];
  const { canvas, colours } = pen;
  for (const arrow of arrows.filter((each) => isDrawn(frame, each))) {
    const [from, to] = [arrow.from, arrow.to].map(({ node, time }) => ({
      along: frame.scale.at(time),
      across: frame.laneOf[node]?.across ?? 0,
    }));
    const along = (from.along + to.along) / 2;
    if (
      labelled.some(
        (each) => each.label === arrow.label && Math.abs(each.along - along) < SAME_ROUND,
      )
    )
      continue;
    canvas.font = font(SIZE);
    const width = canvas.measureText(arrow.label).width + 4;
    const boxes = OFFSETS.map((gaps) => (gaps * frame.gap) / Math.abs(to.across - from.across))
      .filter((share) => share < 1)
      .map((share) => {
        const [x, y] = pen.xy([
          from.along + (to.along - from.along) * share,
          from.across + (to.across - from.across) * share,
        ]);
        return { x: x - width / 2, y: y - HEIGHT / 2, width, height: HEIGHT };
      });
    const box = space.takeFirst(boxes);
    if (!box) continue;
    labelled.push({ label: arrow.label, along });
    canvas.fillStyle = colours.back;
    canvas.fillRect(box.x, box.y, box.width, box.height);
    write(canvas, arrow.label, box.x + 2, box.y + HEIGHT / 2, { colour: colours.text, size: SIZE });
  }
}
