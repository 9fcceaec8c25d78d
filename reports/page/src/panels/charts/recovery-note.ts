import type { Chart } from './chart.ts';

const PADDING = 6;
/** The longest text that fits is used. */
const TEXTS = ['recovery phase, not measured', 'not measured'];

/** Says why a chart is empty from the end of the fault phase on, unlike those beside it. */
export function withRecoveryNote(chart: Chart, measured: number): Chart {
  return {
    ...chart,
    paint(area) {
      chart.paint(area);
      const { pen } = area;
      const left = Math.max(area.left, area.x(measured)) + PADDING;
      pen.fillStyle = area.colours.faint;
      pen.font = '11px system-ui, sans-serif';
      pen.textAlign = 'left';
      pen.textBaseline = 'middle';
      const text = TEXTS.find(
        (each) => left + pen.measureText(each).width < area.left + area.width,
      );
      if (text) pen.fillText(text, left, area.top + Math.min(area.height / 2, 16));
    },
  };
}
