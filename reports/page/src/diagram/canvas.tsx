import { useLayoutEffect, useRef } from 'preact/hooks';
import { useAppearance } from './appearance.ts';
import { readColours } from './colours.ts';
import { Pen } from './pen.ts';

/** A canvas at the screen's pixel density that repaints when its colours change. */
export function Canvas(props: {
  width: number;
  height: number;
  vertical: boolean;
  label: string;
  paint: (pen: Pen) => void;
  /** While moving, it draws at low resolution, because high-density screens are slow to fill. */
  moving?: boolean;
}) {
  const { width, height, vertical, label, paint, moving } = props;
  const element = useRef<HTMLCanvasElement>(null);
  const appearance = useAppearance();
  useLayoutEffect(() => {
    const canvas = element.current;
    const context = canvas?.getContext('2d');
    if (!canvas || !context) return;
    const ratio = appearance.printing ? 3 : moving ? 1 : window.devicePixelRatio;
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    context.scale(ratio, ratio);
    paint(new Pen(context, vertical, readColours(canvas)));
  }, [width, height, vertical, paint, moving, appearance]);
  return (
    <canvas
      ref={element}
      role="img"
      aria-label={label}
      style={{ width: `${width}px`, height: `${height}px` }}
    />
  );
}
