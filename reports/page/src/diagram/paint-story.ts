import type { RunData } from '../data.ts';
import { downtimesOf } from './downtime.ts';
import { Occupancy } from './occupancy.ts';
import { paintArrowLabels } from './paint-arrow-labels.ts';
import { paintArrows } from './paint-arrows.ts';
import { paintBars } from './paint-bars.ts';
import { contradictionOf, paintContradiction } from './paint-contradiction.ts';
import { paintDowntimes, paintFaultAreas } from './paint-faults.ts';
import { paintMoment, paintNames } from './paint-frame.ts';
import { paintGaps } from './paint-gaps.ts';
import { paintLanes } from './paint-lanes.ts';
import { paintDots, paintMarks } from './paint-marks.ts';
import type { Pen } from './pen.ts';
import type { StoryLayout } from './story-layout.ts';

export function paintStory(pen: Pen, data: RunData, layout: StoryLayout, moment: number): void {
  const { frame, scene, marks, bars, downtimes } = layout;
  const { faults } = scene;
  const { story } = data;
  // Reserve the items with fixed positions first; labels go into the remaining space.
  const space = new Occupancy(layout.width, layout.height);
  for (const { box } of [...marks, ...bars, ...downtimes]) space.take(box);
  const culprits = bars.filter(({ bar }) => bar.culprit).map(({ box }) => box);
  const contradiction = contradictionOf(pen, culprits, marks, story.contradiction, space);
  paintFaultAreas(pen, frame, faults, space);
  paintLanes(pen, frame, data.leaders, downtimesOf(faults), story.values);
  paintNames(pen, data, frame);
  paintMoment(pen, frame, frame.scale.at(moment));
  paintArrows(pen, frame, scene.arrows, story.bars);
  paintBars(pen, bars, space);
  paintDots(pen, frame, scene.spots);
  paintMarks(pen, marks);
  paintDowntimes(pen, downtimes, space);
  paintGaps(pen, frame, data, space);
  paintArrowLabels(pen, frame, scene.arrows, space);
  paintContradiction(pen, contradiction);
}
