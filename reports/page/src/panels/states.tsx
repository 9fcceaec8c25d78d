import { NOT_KEPT } from '../field-words.ts';
import type { State, Value } from '../node-states.ts';
import type { Run } from '../run.ts';
import { Part } from './part.tsx';
import { nodeName } from './words.ts';

/**
 * Shows a node's state after an event with the changes highlighted, and only the changes for other
 * nodes. With node -1, it shows only changes.
 */
export function States({ run, event, node }: { run: Run; event: number; node: number }) {
  const before = run.statesAt(event - 1) ?? [];
  const after = run.statesAt(event) ?? [];
  const shown = after.map((state, index) => ({
    index,
    fields: fields(before[index], state).filter((field) => index === node || field.changed),
  }));
  return (
    <>
      {shown
        .filter(({ fields }) => fields.length > 0)
        .map(({ index, fields }) => (
          <Part key={index} name={`State of ${nodeName(run, index)}`}>
            {after[index] === null && <p>It is down; its in-memory state is lost.</p>}
            <table class="state">
              <tbody>
                {fields.map(({ name, before, after, changed }) => (
                  <tr key={name} class={changed ? 'changed' : ''}>
                    <th scope="row">{name}</th>
                    <td>
                      {changed && before !== undefined && (
                        <>
                          <del>{before || '–'}</del>
                          {' → '}
                        </>
                      )}
                      {after === null ? (
                        <span class="down">{NOT_KEPT}</span>
                      ) : (
                        <ins>{after || '–'}</ins>
                      )}
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </Part>
        ))}
    </>
  );
}

interface Field {
  name: string;
  before?: Value;
  after?: Value;
  /** Whether the event is known to have changed it. */
  changed: boolean;
}

function fields(before: State, after: State): Field[] {
  const names = new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])]);
  return [...names].map((name) => {
    const [old, now] = [before?.get(name), after?.get(name)];
    return { name, before: old, after: now, changed: old !== null && old !== now };
  });
}
