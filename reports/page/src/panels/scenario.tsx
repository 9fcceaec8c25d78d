import { useState } from 'preact/hooks';

/** Shows the effective scenario; a file with this text reproduces the run. */
export function Scenario({ text }: { text: string }) {
  const [copied, setCopied] = useState(false);
  if (text === '') return null;
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
    setTimeout(() => setCopied(false), 2_000);
  };
  return (
    <section aria-labelledby="scenario">
      <h2 id="scenario">
        {'Scenario '}
        <button type="button" aria-label="Copy the scenario" onClick={copy}>
          {copied ? 'Copied' : 'Copy'}
        </button>
      </h2>
      <pre class="scenario-text">{text}</pre>
    </section>
  );
}
