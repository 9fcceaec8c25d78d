import { font } from './pen.ts';
import type { Measure } from './story-scale.ts';

/** Measures labels as they are drawn. */
export function measureOf(vertical: boolean): Measure {
  const canvas = document.createElement('canvas').getContext('2d');
  if (canvas) canvas.font = font(11, true);
  return { vertical, text: (text) => canvas?.measureText(text).width ?? 0 };
}
