import type { Run } from '../run.ts';
import type { Frame } from './frame.ts';
import type { Place } from './pen.ts';

/** The hit radius in pixels, which is about the precision of a finger. */
const REACH = 14;

/** Returns the event nearest to a position in the diagram, if one is within reach. */
export function nearestEvent(run: Run, frame: Frame, [along, across]: Place): number | undefined {
  const lane = frame.lanes.find((each) => Math.abs(each.across - across) <= frame.gap / 2);
  if (!lane || along < frame.start - REACH || along > frame.end + REACH) return undefined;
  const { steps } = run;
  let [best, distance] = [-1, REACH];
  const first = run.rowAt(frame.scale.time(along - REACH));
  const last = run.rowAt(frame.scale.time(along + REACH));
  for (let row = Math.max(0, first); row <= last; row++) {
    if (!lane.nodes.includes(steps.node[row])) continue;
    const away = Math.abs(frame.scale.at(steps.time[row]) - along);
    if (away < distance) [best, distance] = [row, away];
  }
  return best < 0 ? undefined : steps.event[best];
}

/** Returns the mouse position in diagram coordinates. */
export function placeIn(event: MouseEvent & { currentTarget: Element }, vertical: boolean): Place {
  const box = event.currentTarget.getBoundingClientRect();
  const [x, y] = [event.clientX - box.left, event.clientY - box.top];
  return vertical ? [y, x] : [x, y];
}
