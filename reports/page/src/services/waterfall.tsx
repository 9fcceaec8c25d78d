import { counted } from '../panels/words.ts';
import { duration } from '../time.ts';
import { over } from './areas.tsx';
import type { TraceData } from './data.ts';
import { peak } from './series.ts';
import { criticalTime, tree } from './spans.ts';
import { Ticks } from './timeline.tsx';

/** Deeper spans are not indented further, which leaves room for their names. */
const MAX_INDENT = 12;

/** The spans of one trace on a time axis, with the critical path marked. */
export function Waterfall({ trace }: { trace: TraceData }) {
  // A server may keep working after its caller has given up.
  const end = peak(trace.spans.map((span) => span.to));
  return (
    <div class="waterfall">
      <div class="span-row faint">
        <span>Span</span>
        <Ticks end={end} format={(time) => (time === 0 ? '0' : duration(time))} />
        <span>Duration</span>
        <span>Critical</span>
      </div>
      {tree(trace).map(({ span, depth }, index) => (
        <div key={index} class={`span-row ${span.kind} ${span.error && 'failed'}`}>
          <span
            style={{ paddingLeft: `${10 * Math.min(depth, MAX_INDENT)}px` }}
            title={`${span.kind} span ${span.name} of ${span.service}, on ${span.node}`}
          >
            {span.kind === 'client' ? (
              <bdi>{`→ ${span.name}`}</bdi>
            ) : (
              <b>
                <bdi>{span.name}</bdi>
              </b>
            )}{' '}
            <bdi class="faint">{span.node}</bdi>
            {span.error && <em>{span.error}</em>}
          </span>
          <div class="track">
            <i class="bar" style={over(span.from, span.to, end)} />
            {span.critical.map(([from, to], part) => (
              <i key={part} class="critical" style={over(from, to, end)} />
            ))}
          </div>
          <span>{duration(span.to - span.from)}</span>
          <span>{span.critical.length > 0 && duration(criticalTime(span))}</span>
        </div>
      ))}
      {trace.dropped > 0 && (
        <p class="faint">{`The trace was too large: it lacks ${counted(trace.dropped, 'span')}.`}</p>
      )}
    </div>
  );
}
