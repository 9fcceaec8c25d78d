import { faultText, whatHappened } from '../event-text.ts';
import { barText, eventOf } from '../operation.ts';
import type { Run } from '../run.ts';
import { grown } from './boxes.ts';
import type { Box } from './occupancy.ts';
import type { StoryLayout } from './story-layout.ts';

/** An item in a story's diagram that can be hovered and clicked. */
export interface Target {
  event: number;
  /** Its description: "n1 voted for n2 in term 24". */
  words: string;
  box: Box;
}

/** Returns the targets in reading order; those drawn on top come later. */
export function targetsOf(run: Run, layout: StoryLayout, vertical: boolean): Target[] {
  const { nodes } = run.data;
  const { frame, scene, marks, bars, downtimes } = layout;
  const start = ({ box }: Target) => (vertical ? box.y : box.x);
  const dots = scene.spots.flatMap((spot): Target[] => {
    const lane = frame.laneOf[spot.node];
    if (!lane || spot.downtime || spot.marks.length > 0) return [];
    const at = frame.scale.at(spot.time);
    const [x, y] = vertical ? [lane.across, at] : [at, lane.across];
    const box = grown({ x, y, width: 0, height: 0 }, 6);
    return [{ event: spot.event, words: whatHappened(run, spot.event), box }];
  });
  const operations = bars.map(({ bar, box }) => ({
    event: eventOf(run, bar),
    words: `${nodes[bar.node].name} ${barText(bar)}`,
    box,
  }));
  const faults = downtimes.map(({ fault, box }) => ({
    event: fault.event,
    words: [faultText(fault), ...fault.effects].join('; '),
    box,
  }));
  const facts = marks.map(({ mark, box }) => ({
    event: mark.event,
    words: `${nodes[mark.node].name} ${mark.words}`,
    box,
  }));
  return [operations, dots, faults, facts].flatMap((some) =>
    some.filter(({ event }) => event > 0).sort((a, b) => start(a) - start(b)),
  );
}
