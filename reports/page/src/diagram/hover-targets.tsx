import { useState } from 'preact/hooks';
import type { View } from '../view.ts';
import type { Target } from './targets.ts';
import { Tip } from './tip.tsx';

/** Overlays the diagram with buttons that show a tooltip and select their event on click. */
export function HoverTargets(props: { targets: Target[]; view: View; width: number }) {
  const { targets, view, width } = props;
  const [pointed, point] = useState<Target | null>(null);
  return (
    <>
      {targets.map((target, place) => {
        const { event, words, box } = target;
        const leave = () => point((last) => (last === target ? null : last));
        return (
          <button
            type="button"
            key={place}
            class="target"
            aria-label={words}
            aria-pressed={view.event === event && (view.said ?? words) === words}
            style={{
              left: `${box.x}px`,
              top: `${box.y}px`,
              width: `${box.width}px`,
              height: `${box.height}px`,
            }}
            onClick={() => view.choose(event, words)}
            onMouseEnter={() => point(target)}
            onMouseLeave={leave}
            onFocus={() => point(target)}
            onBlur={leave}
          />
        );
      })}
      {pointed && (
        <Tip
          x={pointed.box.x + pointed.box.width / 2}
          y={pointed.box.y}
          width={width}
          text={pointed.words}
        />
      )}
    </>
  );
}
