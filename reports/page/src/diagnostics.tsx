import type { RunData, ScopeData } from './data.ts';
import { sentence } from './panels/words.ts';
import { unbroken } from './time.ts';

const MAIN_OMISSIONS = 3;

/** The warnings and notes of a run, and what its model leaves out. */
export function Diagnostics({ run: { diagnostics = [], scope } }: { run: RunData }) {
  if (diagnostics.length === 0 && !scope) return null;
  return (
    <div class="diagnostics">
      {diagnostics.map(({ severity, id, text }, index) => (
        <p key={index}>
          <b>{`${sentence(severity)}:`}</b> {unbroken(text)} <span class="faint">{id}</span>
        </p>
      ))}
      {scope && <Scope of={scope} />}
    </div>
  );
}

function Scope({ of: { system, modelled, notModelled } }: { of: ScopeData }) {
  const others = notModelled.slice(MAIN_OMISSIONS);
  return (
    <details>
      <summary>
        <b>Not modelled:</b> {notModelled.slice(0, MAIN_OMISSIONS).join('; ')}
        {others.length > 0 && `; ${others.length} more`}
      </summary>
      {others.length > 0 && <p>{`Also not modelled: ${others.join('; ')}.`}</p>}
      <p>{`Modelled: ${system}: ${modelled.join('; ')}.`}</p>
    </details>
  );
}
