/** A long frame breaks before its file name, and never after "at". */
function Frame({ text }: { text: string }) {
  const [method, ...place] = text.replace(' ', '\u00a0').split(/(?=\()/);
  return (
    <div>
      {method}
      <wbr />
      {place}
    </div>
  );
}

/** The stacks of a program, with a heading for each thread or cause. */
export function Stacks({ text }: { text: string }) {
  return (
    <div class="stack program-stacks">
      {text
        .split('\n')
        .map((line, index) =>
          line.startsWith(' ') ? (
            <Frame key={index} text={line.trim()} />
          ) : (
            <b key={index}>{line}</b>
          ),
        )}
    </div>
  );
}
