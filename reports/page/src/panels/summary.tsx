/** Shows the summary that the terminal prints. */
export function Summary({ text = '' }: { text?: string }) {
  if (text === '') return null;
  return (
    <section aria-labelledby="summary">
      <h2 id="summary">Summary</h2>
      <pre class="summary-text">{text}</pre>
    </section>
  );
}
