import './shapes.css';
import { useRef } from 'preact/hooks';
import { useSize } from '../diagram/size.ts';
import type { Run } from '../run.ts';
import { CellTable, StepRow } from './cells.tsx';
import type { ShapeHistory } from './history.ts';
import { Logs } from './logs.tsx';

/**
 * The state that the system draws, at one event.
 *
 * @param ofStory whether only the subjects of the story are shown
 */
export function Shapes({ run, event, ofStory }: { run: Run; event: number; ofStory: boolean }) {
  const container = useRef<HTMLElement>(null);
  const [width] = useSize(container);
  const history = run.shapes;
  if (!history) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls if it is too wide
    <section ref={container} class="shapes" aria-label="State at this event" tabIndex={0}>
      {run.data.shapes?.all.map((shape, index) => {
        const props = { run, history, shape, index, event };
        if (shape.kind === 'log') return <Logs key={index} {...props} width={width} />;
        const isSingle = history.isSingle(index);
        const among = ofStory ? subjectsOfStory(run, history, index) : [];
        if (ofStory && !isSingle && among.length === 0) return null;
        const subject = isSingle ? 0 : history.subjectAt(index, event, among);
        if (subject === 0 && !isSingle) return null;
        const Kind = shape.kind === 'table' ? CellTable : StepRow;
        return <Kind key={index} {...props} subject={subject} />;
      })}
    </section>
  );
}

/** A violation names no subjects, so it has those that its events changed and its headline names. */
function subjectsOfStory({ data }: Run, history: ShapeHistory, shape: number): number[] {
  if (data.story.subjects?.length) return data.story.subjects;
  const changed = history.subjectsIn(shape, data.story.events);
  const words = data.headline.split(/[\s,;:()]+/);
  const named = changed.filter((subject) => words.includes(history.texts[subject]));
  return named.length > 0 ? named : changed;
}
