/** The stacks of a program, with a heading for each thread or cause. */
export function Stacks({ text }: { text: string }) {
  return (
    <div class="stack program-stacks">
      {text
        .split('\n')
        .map((line, index) =>
          line.startsWith(' ') ? <div key={index}>{line.trim()}</div> : <b key={index}>{line}</b>,
        )}
    </div>
  );
}
