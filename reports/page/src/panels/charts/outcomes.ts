import type { OutcomeData } from '../../data.ts';
import { colourOf } from '../../diagram/colours.ts';
import { short } from '../../time.ts';
import { count } from '../words.ts';
import type { Chart } from './chart.ts';
import type { Steps } from './steps.ts';

/** The palette index of each outcome. */
const COLOURS: Record<OutcomeData['key'], number> = {
  completed: 0,
  refused: 2,
  compensated: 1,
  setAside: 4,
  unanswered: 3,
};

/** Charts the outcomes of business transactions, stacked at their scheduled time. */
export function outcomesChart(outcomes: OutcomeData[], steps: Steps): Chart {
  const tops = outcomes.map(({ counts }, layer) =>
    counts.map((_, index) =>
      steps.perSecond(sum(outcomes.slice(0, layer + 1).map((each) => each.counts[index])), index),
    ),
  );
  return {
    title: 'Outcomes per second',
    height: 110,
    key: outcomes.map(({ key, label, counts }) => ({
      text: `${count(sum(counts))} ${label}`,
      colour: `color-mix(in srgb, var(--value-${COLOURS[key]}) ${100 * strength(key)}%, transparent)`,
    })),
    range: () => [0, Math.max(1, ...tops[tops.length - 1]) * 1.08],
    label: short,
    paint(area) {
      for (let layer = outcomes.length - 1; layer >= 0; layer--) {
        const { key } = outcomes[layer];
        steps.area(area, tops[layer], area.colours.back);
        area.pen.globalAlpha = strength(key);
        steps.area(area, tops[layer], colourOf(area.colours, COLOURS[key]));
        area.pen.globalAlpha = 1;
      }
    },
    describe: (time) =>
      outcomes
        .map(({ label, counts }) => [steps.at(counts, time) ?? 0, label] as const)
        .filter(([times]) => times > 0)
        .map(([times, label]) => `${count(times)} ${label}`)
        .join(' · '),
  };
}

/** Refusals are paler, to set them apart from the equally dark completions beside them. */
function strength(key: OutcomeData['key']): number {
  return key === 'refused' ? 0.4 : 1;
}

function sum(values: number[]): number {
  return values.reduce((all, each) => all + each, 0);
}
