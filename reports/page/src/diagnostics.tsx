import { Fragment } from 'preact';
import type { RunData, ScopeData } from './data.ts';
import { sentence } from './panels/words.ts';
import { unbroken } from './time.ts';

/** The warnings and notes of a run, and what its model leaves out. */
export function Diagnostics({ run: { diagnostics = [], scope } }: { run: RunData }) {
  if (diagnostics.length === 0 && !scope) return null;
  return (
    <dl class="figures levels diagnostics">
      {diagnostics.map(({ severity, id, text }, index) => (
        <Fragment key={index}>
          <dt class={`is-${severity}`}>{sentence(severity)}</dt>
          <dd>
            {unbroken(text)} <span class="faint">{id}</span>
          </dd>
        </Fragment>
      ))}
      {scope && <Scope of={scope} />}
    </dl>
  );
}

function Scope({ of: { system, modelled, notModelled } }: { of: ScopeData }) {
  return (
    <>
      <dt>Modelled</dt>
      <dd>{`${system}: ${modelled.join('; ')}`}</dd>
      <dt>Not modelled</dt>
      <dd>{notModelled.join('; ')}</dd>
    </>
  );
}
