import { Copy } from '../header.tsx';
import { sentence } from '../panels/words.ts';
import type { TableData, TableRow } from './data.ts';

interface Props {
  table: TableData;
  isOpen: boolean;
  runs: string[];
  open(run: string): void;
}

/** A table whose rows lead to their run on this page, or else have the command that repeats it. */
export function RunTable({ table, isOpen, runs, open }: Props) {
  const hasCommand = ({ run, command }: TableRow) => command !== '' && !runs.includes(run);
  const hasCommands = table.rows.some(hasCommand);
  return (
    <details class="run-table" open={isOpen}>
      <summary>
        <h2>{table.title}</h2>
      </summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a narrow screen */}
      <section aria-label={table.title} tabIndex={0}>
        <table>
          <thead>
            <tr>
              {[...table.headings, ...(hasCommands ? ['command'] : [])].map((heading, column) =>
                heading === '' ? (
                  <td key={column} />
                ) : (
                  <th key={column} scope="col">
                    {heading}
                  </th>
                ),
              )}
            </tr>
          </thead>
          <tbody>
            {table.rows.map((row, index) => (
              <tr key={index}>
                <th scope="row">
                  {runs.includes(row.run) ? (
                    <button type="button" class="open" onClick={() => open(row.run)}>
                      <bdi>{row.cells[0]}</bdi>
                    </button>
                  ) : (
                    <bdi>{row.cells[0]}</bdi>
                  )}
                </th>
                {row.cells.slice(1).map((cell, column) => (
                  <td key={column} class={/^(✗|violation)/i.test(cell) ? 'missed' : ''}>
                    {cell}
                  </td>
                ))}
                {hasCommand(row) && (
                  <td class="command">
                    <code>{row.command}</code>
                    <Copy text={row.command} />
                  </td>
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {table.legend.map((line) => (
        <p key={line} class="note">{`${sentence(line)}.`}</p>
      ))}
    </details>
  );
}
