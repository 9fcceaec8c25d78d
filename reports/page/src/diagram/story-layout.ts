import type { RunData } from '../data.ts';
import {
  type BarBox,
  barBoxes,
  type DowntimeBox,
  downtimeBoxes,
  type MarkBox,
  markBoxes,
} from './boxes.ts';
import { type Frame, frameOf } from './frame.ts';
import { storyRows } from './rows.ts';
import type { Scene } from './scene.ts';
import { type Measure, type StoryScale, stepTime, storyScale, tightScale } from './story-scale.ts';

/** The complete layout of a story's diagram. */
export interface StoryLayout extends Pick<StoryScale, 'level'> {
  width: number;
  height: number;
  scene: Scene;
  frame: Frame;
  /** The positions of the step numbers on the time axis. */
  numbers: number[];
  marks: MarkBox[];
  bars: BarBox[];
  downtimes: DowntimeBox[];
}

/** The margins for the lane names and the step numbers. */
export const MARGINS = { left: 84, right: 14, top: 34, bottom: 22 };
export const VERTICAL_MARGINS = { left: 46, right: 4, top: 26, bottom: 26 };

/** The maximum height of a vertical diagram at each level of label omission. */
const MAX_HEIGHTS = [1_000, 1_400, 2_000, 4_000];

export function storyLayout(
  data: RunData,
  scene: Scene,
  width: number,
  room: number,
  measure: Measure,
): StoryLayout {
  const { story } = data;
  const rows = storyRows(data);
  const place = (height: number, tight: boolean): StoryLayout | null => {
    const side = measure.vertical ? VERTICAL_MARGINS : MARGINS;
    const [along, across]: [number, number][] = measure.vertical
      ? [
          [side.top, height - side.bottom],
          [side.left, width - side.right],
        ]
      : [
          [side.left, width - side.right],
          [side.top, height - side.bottom],
        ];
    const found = tight
      ? tightScale(scene, story, ...along)
      : storyScale(scene, story, measure, ...along);
    if (!found) return null;
    const frame = frameOf(found.scale, [scene.from, scene.to], along, across, rows);
    const numbers = story.steps.map((step) =>
      found.scale.at(stepTime(step.events[0], step.time, scene)),
    );
    const marks = markBoxes(frame, scene.spots, measure, found.labelled);
    return {
      ...{ width, height, scene, frame, numbers, marks, level: found.level },
      bars: barBoxes(frame, story.bars, measure.vertical),
      downtimes: downtimeBoxes(frame, scene.faults, marks, measure.vertical),
    };
  };
  if (!measure.vertical) return place(room, false) ?? (place(room, true) as StoryLayout);
  for (const [level, longest] of MAX_HEIGHTS.entries()) {
    for (let height = room; height <= longest; height *= 1.2) {
      const layout = place(Math.round(height), false);
      if (layout && layout.level <= level) return layout;
    }
  }
  return place(MAX_HEIGHTS[MAX_HEIGHTS.length - 1], true) as StoryLayout;
}
