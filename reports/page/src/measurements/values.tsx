import { Fragment } from 'preact';
import type { MeasurementsData } from './data.ts';

/** A system's own figures. */
export function MeasuredValues({ of }: { of: MeasurementsData }) {
  if (of.values.length === 0) return null;
  const zeros = of.values.filter(({ text }) => /^0(?![.\d])/.test(text));
  const zero = zeros.length > 0 ? [`Zero: ${zeros.map(({ name }) => name).join(', ')}`] : [];
  return (
    <dl class="figures measured">
      {of.values
        .filter((value) => value.text !== '-' && !zeros.includes(value))
        .map(({ name, text, caveat }, index) => (
          <Fragment key={index}>
            <dt>{name}</dt>
            <dd>
              {text}
              {caveat && <span class="faint">{` (${caveat})`}</span>}
            </dd>
          </Fragment>
        ))}
      {[...zero, ...unmeasured(of)].map((note, index) => (
        <dd key={index} class="remark">
          {note}
        </dd>
      ))}
    </dl>
  );
}

/** Returns a sentence for each reason why figures are missing. */
function unmeasured({ values }: MeasurementsData): string[] {
  const missing = values.filter(({ text }) => text === '-');
  return [...new Set(missing.map(({ caveat }) => caveat))].map((reason) => {
    const names = missing.filter(({ caveat }) => caveat === reason).map(({ name }) => name);
    return `Not measured: ${names.join(', ')} (${reason})`;
  });
}
