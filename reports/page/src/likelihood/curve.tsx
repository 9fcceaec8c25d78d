import './likelihood.css';
import { useRef } from 'preact/hooks';
import { useSize } from '../diagram/size.ts';

import type { LikelihoodData, PointData } from './data.ts';
import { place, share, shareText } from './text.ts';

const HEIGHT = 74;
const [LEFT, RIGHT, TOP, BOTTOM] = [44, 36, 9, 58];
const LABEL_WIDTH = 84;

interface Props {
  of: LikelihoodData;
  event: number;
  choose(event: number): void;
}

/**
 * The share of failing forks after each measured event; a click selects the event. The points are
 * evenly spaced: the search adds most around the jumps, which an axis of time would squeeze together.
 */
export function Curve({ of: { curve, jumps }, event, choose }: Props) {
  const container = useRef<HTMLDivElement>(null);
  const [width] = useSize(container);
  const spacing = (width - LEFT - RIGHT) / (curve.length - 1);
  const x = (index: number) => LEFT + index * spacing;
  const y = (value: number) => BOTTOM - value * (BOTTOM - TOP);
  const path = (value: (point: PointData) => number) =>
    curve.map((point, index) => `${x(index)},${y(value(point))}`);
  const band = [...path(({ high }) => high), ...path(({ low }) => low).reverse()];
  const labelled = Math.ceil(LABEL_WIDTH / spacing);
  const cursor = x(position(curve, event));
  return (
    <div ref={container} class="likelihood-plot" style={{ height: `${HEIGHT}px` }}>
      {width > 0 && (
        <>
          <svg width={width} height={HEIGHT} role="img" aria-label="Share of failing forks">
            {[0, 1].map((value) => (
              <g key={value}>
                <line x1={LEFT} x2={width - RIGHT} y1={y(value)} y2={y(value)} />
                <text x={LEFT - 8} y={y(value) + 4} text-anchor="end">{`${100 * value} %`}</text>
              </g>
            ))}
            <polygon points={band.join(' ')} />
            <polyline points={path(share).join(' ')} />
            <line class="cursor" x1={cursor} x2={cursor} y1={TOP} y2={BOTTOM} />
            {curve.map(
              (point, index) =>
                (curve.length - 1 - index) % labelled === 0 && (
                  <text key={point.event} x={x(index)} y={HEIGHT - 2} text-anchor="middle">
                    {`event ${point.event}`}
                  </text>
                ),
            )}
          </svg>
          {curve.map((point, index) => {
            const label = `${shareText(point)} of ${point.forks} forks ${place(point)}`;
            return (
              <button
                key={point.event}
                type="button"
                class={jumps.some(({ after }) => after.event === point.event) ? 'jump' : ''}
                style={{ left: `${x(index)}px`, top: `${y(share(point))}px` }}
                title={label}
                aria-label={label}
                aria-pressed={point.event === event}
                onClick={() => choose(Math.max(1, point.event))}
              />
            );
          })}
        </>
      )}
    </div>
  );
}

/** Returns the index of an event's point, with a fraction if the event lies between two. */
function position(curve: PointData[], event: number): number {
  const next = curve.findIndex((point) => point.event >= event);
  if (next <= 0) return next < 0 ? curve.length - 1 : 0;
  return next - (curve[next].event - event) / (curve[next].event - curve[next - 1].event);
}
