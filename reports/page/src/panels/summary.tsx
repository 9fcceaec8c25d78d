import { useKeptOpen } from '../kept.ts';

/** Shows the summary that the terminal prints. */
export function Summary({ text = '' }: { text?: string }) {
  const disclosure = useKeptOpen('summary');
  if (text === '') return null;
  return (
    <section aria-labelledby="summary">
      <h2 id="summary">Summary</h2>
      <details {...disclosure}>
        <summary class="disclosure">As the terminal prints it</summary>
        <pre class="summary-text">{text}</pre>
      </details>
    </section>
  );
}
