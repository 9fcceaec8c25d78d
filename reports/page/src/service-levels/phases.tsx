import './service-levels.css';
import type { PhaseTableData } from './data.ts';

const FIGURES = ['availability', 'slow', 'throughput', 'p50', 'p99'] as const;

/** The figures before, during and after a fault. */
export function Phases({ tables }: { tables: PhaseTableData[] }) {
  if (tables.length === 0) return null;
  return (
    <table class="phases">
      <thead>
        <tr>
          <td />
          {FIGURES.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      {tables.map(({ clients, rows }, index) => (
        <tbody key={clients}>
          {clients !== '' && (
            <tr>
              <th scope="rowgroup" colSpan={1 + FIGURES.length}>
                <bdi>{clients}</bdi>
              </th>
            </tr>
          )}
          {rows.map((row) => (
            <tr key={row.phase}>
              <th scope="row">
                {row.phase} {index === 0 && <span class="faint whole">{row.span}</span>}
              </th>
              {FIGURES.map((name) => (
                <td key={name}>{row[name]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      ))}
    </table>
  );
}
