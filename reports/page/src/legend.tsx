import type { RunData } from './data.ts';
import type { Row } from './diagram/rows.ts';
import type { Arrow, Scene } from './diagram/scene.ts';

const ARROWS: [Arrow['role'], string][] = [
  ['cause', 'led to it'],
  ['context', 'context'],
  ['lost', 'lost'],
];

/** The legend for the diagram's colours, lines and arrows. */
export function Legend(props: { data: RunData; rows: Row[]; scene: Scene }) {
  const { data, rows, scene } = props;
  const { values, marks, bars, gaps } = data.story;
  const shown = rows.flatMap((row) => row.nodes);
  const alarming = gaps.length > 0 || [...marks, ...bars].some((each) => each.culprit);
  return (
    <span class="legend">
      {values.map((value, index) => (
        <span
          key={value}
          class="value"
          style={{ '--value': `var(--value-${index}, var(--faint))` }}
        >
          {value}
        </span>
      ))}
      {data.leaders.some((leader) => shown.includes(leader.node)) && (
        <span class="leads">leader</span>
      )}
      {ARROWS.filter(([role]) => scene.arrows.some((arrow) => arrow.role === role)).map(
        ([role, text]) => (
          <span key={role} class={`arrow ${role}`}>
            <svg viewBox="0 0 24 8" aria-hidden="true">
              <path d="M0 4H16" />
              <path d={role === 'lost' ? 'M17 1l6 6m0-6l-6 6' : 'M23 4l-7-3v6z'} class="end" />
            </svg>
            {role === 'cause' && data.opening === 'moment' ? 'message' : text}
          </span>
        ),
      )}
      {alarming && <span class="alarming">the violation</span>}
    </span>
  );
}
