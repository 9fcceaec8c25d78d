import { KINDS, type RunData } from '../data.ts';
import type { Run } from '../run.ts';
import { downtimeBoxes, type MarkBox, markBoxes } from './boxes.ts';
import { downtimesOf } from './downtime.ts';
import type { Frame } from './frame.ts';
import type { Occupancy } from './occupancy.ts';
import { paintArrows } from './paint-arrows.ts';
import { contradictionOf, paintContradiction } from './paint-contradiction.ts';
import { paintDowntimes, paintFaultAreas } from './paint-faults.ts';
import { paintMoment, paintNames } from './paint-frame.ts';
import { paintGaps } from './paint-gaps.ts';
import { paintLanes, pixelRange } from './paint-lanes.ts';
import { paintDots, paintMarks } from './paint-marks.ts';
import { font, type Pen, write } from './pen.ts';
import type { Scene } from './scene.ts';
import type { Measure } from './story-scale.ts';
import { densities, type VisibleRows, visibleRows } from './visible-rows.ts';

/** The width of a histogram bucket, in pixels. */
const COLUMN = 3;

const MESSAGE = KINDS.indexOf('message');

/** Draws the visible part of the whole run, with the story on top. */
export function paintFullRun(
  pen: Pen,
  run: Run,
  frame: Frame,
  scene: Scene,
  measure: Measure,
  moment: number,
  space: Occupancy,
): VisibleRows {
  const { data } = run;
  const level = visibleRows(run, frame.from, frame.to);
  const seen = data.faults.filter((fault) => fault.from <= frame.to && fault.to >= frame.from);
  paintOmitted(pen, run, frame);
  if (!level.single) paintDensities(pen, run, frame, level);
  paintFaultAreas(pen, frame, seen, space);
  paintLanes(pen, frame, data.leaders, downtimesOf(seen), data.story.values);
  paintNames(pen, data, frame);
  if (level.single) {
    paintMessages(pen, run, frame, level);
    paintEvents(pen, run, frame, level);
  }
  // Labels are drawn only if the story is wide enough for them.
  const wide = frame.scale.at(scene.to) - frame.scale.at(scene.from) > scene.spots.length * 24;
  const marks = markBoxes(frame, scene.spots, measure, () => wide);
  paintDowntimes(pen, downtimeBoxes(frame, seen, marks, pen.vertical), space);
  paintMoment(pen, frame, frame.scale.at(moment));
  paintStoryOnTop(pen, data, frame, scene, marks, wide ? data.story.contradiction : '', space);
  return level;
}

/** Shades the intervals whose events were omitted, which would otherwise look idle. */
function paintOmitted(pen: Pen, run: Run, frame: Frame): void {
  const { canvas, colours } = pen;
  const top = frame.lanes[0].across - frame.gap / 2;
  const bottom = top + frame.lanes.length * frame.gap;
  const text = 'events not kept';
  canvas.font = font();
  const needed = pen.vertical ? 16 : canvas.measureText(text).width + 8;
  for (const span of run.omittedTimes()) {
    const [from, to] = pixelRange(frame, span);
    if (to <= from) continue;
    pen.area([from, top], [to, bottom], colours.soft);
    if (to - from < needed) continue;
    const [x, y] = pen.xy([(from + to) / 2, pen.vertical ? (top + bottom) / 2 : bottom - 8]);
    write(canvas, text, x, y, { colour: colours.faint, align: 'center' });
  }
}

function paintMessages(pen: Pen, run: Run, frame: Frame, { first, last }: VisibleRows): void {
  const { steps } = run;
  const { canvas, colours } = pen;
  canvas.strokeStyle = colours.density;
  canvas.lineWidth = 1;
  for (let row = first; row < last; row++) {
    if (steps.kind[row] !== MESSAGE) continue;
    const cause = run.causeRow(row);
    const to = frame.laneOf[steps.node[row]];
    const from = cause < 0 ? undefined : frame.laneOf[steps.node[cause]];
    if (!from || !to || from === to) continue;
    canvas.beginPath();
    canvas.moveTo(...pen.xy([frame.scale.at(steps.time[cause]), from.across]));
    canvas.lineTo(...pen.xy([frame.scale.at(steps.time[row]), to.across]));
    canvas.stroke();
  }
}

function paintEvents(pen: Pen, run: Run, frame: Frame, { first, last }: VisibleRows): void {
  const { node, time } = run.steps;
  for (let row = first; row < last; row++) {
    const lane = frame.laneOf[node[row]];
    if (lane) pen.dot([frame.scale.at(time[row]), lane.across], 2, pen.colours.faint);
  }
}

/** Draws a histogram of event density on each lane. */
function paintDensities(pen: Pen, run: Run, frame: Frame, level: VisibleRows): void {
  const { canvas, colours } = pen;
  const laneOf = Int32Array.from(run.data.nodes, (_, node) =>
    frame.lanes.findIndex((lane) => lane.nodes.includes(node)),
  );
  const columns = Math.max(1, Math.floor((frame.end - frame.start) / COLUMN));
  const counts = densities(run, level, laneOf, frame.lanes.length, frame.from, frame.to, columns);
  canvas.fillStyle = colours.density;
  counts.forEach((lane, place) => {
    const foot = frame.lanes[place].across;
    const unit = Math.min(24, frame.gap * 0.35) / lane.reduce((a, b) => Math.max(a, b), 1);
    canvas.beginPath();
    canvas.moveTo(...pen.xy([frame.start, foot]));
    lane.forEach((count, column) => {
      const top = foot - (count > 0 ? 5 + unit * count : 0);
      canvas.lineTo(...pen.xy([frame.start + column * COLUMN, top]));
      canvas.lineTo(...pen.xy([frame.start + (column + 1) * COLUMN, top]));
    });
    canvas.lineTo(...pen.xy([frame.end, foot]));
    canvas.fill();
  });
}

function paintStoryOnTop(
  pen: Pen,
  data: RunData,
  frame: Frame,
  scene: Scene,
  marks: MarkBox[],
  words: string,
  space: Occupancy,
): void {
  const { canvas } = pen;
  canvas.save();
  canvas.beginPath();
  const [left, top] = pen.xy([frame.start, 0]);
  const [right, bottom] = pen.xy([frame.end, 1e5]);
  canvas.rect(left, top, right - left, bottom - top);
  canvas.clip();
  paintArrows(pen, frame, scene.arrows, []);
  for (const { box } of marks) space.take(box);
  const contradiction = contradictionOf(pen, [], marks, words, space);
  paintDots(pen, frame, scene.spots);
  paintMarks(pen, marks);
  paintGaps(pen, frame, data, space);
  paintContradiction(pen, contradiction);
  canvas.restore();
}
