import { faultText } from '../../event-text.ts';
import type { Run } from '../../run.ts';
import { tracksOf } from '../../tracks.ts';
import { nodeName, sentence } from '../words.ts';
import type { Chart } from './chart.ts';
import type { PlotArea } from './plot-area.ts';

/** A time interval, drawn as a bar on a lane. */
interface Span {
  from: number;
  to: number;
  text: string;
  /** The label to use if `text` does not fit. */
  short: string;
  event: number;
  light: boolean;
}

/** With more lanes than this, all become thin and lose their labels. */
const MAX_LABELLED_LANES = 9;
/** More leaders, such as a proposer for each key, would only be a grey band. */
const MAX_LEADERS = 200;
const HIGH = 19;
const LOW = 7;

/** Charts the leaders, the active faults, the warm-up and the recovery phase as lanes. */
export function lanesChart(run: Run): Chart | null {
  const terms = run.data.leaders.length > MAX_LEADERS ? [] : run.data.leaders;
  const leaders = terms.map(({ node, role, from, to }): Span => {
    const short = nodeName(run, node);
    const text = `${short} ${role}`;
    return { from, to, text, short, event: 0, light: true };
  });
  const faults = run.data.faults
    .filter((fault) => fault.skipped === '')
    .map((fault): Span => {
      const { from, kind, event } = fault;
      const to = Math.min(fault.to, run.data.end);
      return { from, to, text: faultText(fault).slice(0, 200), short: kind, event, light: false };
    });
  const phases = phasesOf(run);
  // The recovery phase alone is not worth a chart.
  const { figures } = run.data;
  if (leaders.length + faults.length + run.operations.rows === 0 && !figures.warmUp) return null;
  const lanes = [...tracksOf(leaders), ...tracksOf([...phases, ...faults])];
  if (lanes.length === 0) return null;
  const topics = Object.entries({ leaders, faults, phases })
    .filter(([, spans]) => spans.length > 0)
    .map(([topic]) => topic);
  const high = lanes.length > MAX_LABELLED_LANES ? LOW : HIGH;
  return {
    title:
      sentence(new Intl.ListFormat('en-GB').format(topics)) +
      (terms === run.data.leaders ? '' : ' (too many leaders to draw)'),
    height: lanes.length * high + 2,
    fixedHeight: true,
    range: () => [0, 1],
    paint(area) {
      lanes.forEach((lane, index) => {
        for (const span of lane) paint(area, span, area.top + 2 + index * high, high - 2);
      });
    },
    describe: (time) =>
      lanes
        .flat()
        .filter((span) => span.from <= time && time <= span.to)
        .map((span) => span.text)
        .join(' · '),
    find(area, x, y) {
      const lane = lanes[Math.floor((y - area.top) / high)] ?? [];
      return lane.find((span) => area.x(span.from) - 3 <= x && x <= area.x(span.to) + 3);
    },
  };
}

/** Returns the end and the name of the time before the figures count. */
export function unmeasured({ warmUp = 0, startUp }: Run['data']['figures']) {
  return startUp ? { to: startUp, text: 'start-up' } : { to: warmUp, text: 'warm-up' };
}

/** Returns the warm-up and the recovery phase, unless they are too short to be seen. */
function phasesOf({ data: { figures, measured, end } }: Run): Span[] {
  return [
    { from: 0, ...unmeasured(figures), short: '' },
    { from: measured, to: end, text: 'recovery phase', short: 'recovery' },
  ]
    .filter(({ from, to }) => to - from > measured / 100)
    .map((phase) => ({ ...phase, event: 0, light: true }));
}

function paint(area: PlotArea, span: Span, top: number, height: number): void {
  const { pen, colours } = area;
  if (span.to < area.from || span.from > area.to) return;
  const fill = span.light ? colours.leader : colours.faint;
  const [left, width] = area.box(span.from, span.to, top, height, fill);
  if (height < LOW * 2) return;
  pen.fillStyle = span.light ? colours.text : colours.back;
  pen.font = '11px system-ui, sans-serif';
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  const text = [span.text, span.short].find((each) => pen.measureText(each).width < width - 10);
  if (text) pen.fillText(text, left + 5, top + height / 2 + 0.5);
}
