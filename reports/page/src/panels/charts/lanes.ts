import { faultText } from '../../event-text.ts';
import type { Run } from '../../run.ts';
import { tracksOf } from '../../tracks.ts';
import { nodeName } from '../words.ts';
import type { Chart } from './chart.ts';
import type { Sheet } from './sheet.ts';

/** Something that lasted, on a lane of its own or behind others. */
interface Span {
  from: number;
  to: number;
  text: string;
  /** For little room. */
  short: string;
  event: number;
  light: boolean;
}

/** Rows with room for words; when there are more, all get thinner and say nothing. */
const MOST_WITH_WORDS = 9;
const HIGH = 19;
const LOW = 7;

/** Who led, and which faults were on. */
export function lanesChart(run: Run): Chart | null {
  const leaders = run.data.leaders.map(({ node, term, from, to }): Span => {
    const short = nodeName(run, node);
    const text = term > 0 ? `${short} leads term ${term}` : `${short} leads`;
    return { from, to, text, short, event: 0, light: true };
  });
  const faults = run.data.faults
    .filter((fault) => fault.skipped === '')
    .map((fault): Span => {
      const { from, kind, event } = fault;
      const to = Math.min(fault.to, run.data.end);
      return { from, to, text: faultText(fault).slice(0, 200), short: kind, event, light: false };
    });
  const lanes = [...tracksOf(leaders), ...tracksOf([...warmUpOf(run), ...faults])];
  if (lanes.length === 0) return null;
  const withoutLeaders = faults.length === 0 ? 'Warm-up' : 'Faults';
  const high = lanes.length > MOST_WITH_WORDS ? LOW : HIGH;
  return {
    title:
      leaders.length === 0
        ? withoutLeaders
        : faults.length === 0
          ? 'Leaders'
          : 'Leaders and faults',
    height: lanes.length * high + 2,
    rigid: true,
    range: () => [0, 1],
    paint(sheet) {
      lanes.forEach((lane, place) => {
        for (const span of lane) paint(sheet, span, sheet.top + 2 + place * high, high - 2);
      });
    },
    tell: (time) =>
      lanes
        .flat()
        .filter((span) => span.from <= time && time <= span.to)
        .map((span) => span.text)
        .join(' · '),
    find(sheet, x, y) {
      const lane = lanes[Math.floor((y - sheet.top) / high)] ?? [];
      return lane.find((span) => sheet.x(span.from) - 3 <= x && x <= sheet.x(span.to) + 3);
    },
  };
}

function warmUpOf({ data }: Run): Span[] {
  const to = data.figures.warmUp;
  return to ? [{ from: 0, to, text: 'warm-up', short: '', event: 0, light: true }] : [];
}

function paint(sheet: Sheet, span: Span, top: number, height: number): void {
  const { pen, colours } = sheet;
  if (span.to < sheet.from || span.from > sheet.to) return;
  const ground = span.light ? colours.leader : colours.faint;
  const [left, width] = sheet.box(span.from, span.to, top, height, ground);
  if (height < LOW * 2) return;
  pen.fillStyle = span.light ? colours.text : colours.back;
  pen.font = '11px system-ui, sans-serif';
  pen.textAlign = 'left';
  pen.textBaseline = 'middle';
  const text = [span.text, span.short].find((each) => pen.measureText(each).width < width - 10);
  if (text) pen.fillText(text, left + 5, top + height / 2 + 0.5);
}
