import type { NodeData } from './data.ts';

export interface Part {
  text: string;
  /** Whether it is a node name, plain text, or a value of the story (by its index). */
  is: 'node' | 'plain' | number;
}

/** Finds the names of nodes and the values of the story in a sentence. */
export function partsOf(text: string, nodes: NodeData[], values: string[]): Part[] {
  const known = new Map<string, Part['is']>(nodes.map((node) => [node.name, 'node']));
  values.forEach((value, index) => {
    known.set(value, index);
  });
  // The longest first, so that "term 12" is not read as "term 1".
  const words = [...known.keys()]
    .filter((word) => word !== '')
    .sort((a, b) => b.length - a.length)
    .map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  if (words.length === 0) return [{ text, is: 'plain' }];
  const pattern = new RegExp(`(?<![\\w.-])(${words.join('|')})(?![\\w-]|\\.\\w)`, 'u');
  return text
    .split(pattern)
    .map((part, index) => ({
      text: part,
      is: index % 2 === 1 ? (known.get(part) ?? 'plain') : 'plain',
    }))
    .filter((part) => part.text !== '');
}

/** A sentence in which names of nodes are bold and values have their colour. */
export function Words(props: { text: string; nodes: NodeData[]; values: string[] }) {
  return (
    <>
      {partsOf(props.text, props.nodes, props.values).map(({ text, is }, index) => {
        if (is === 'plain') return unbroken(text);
        if (is === 'node') return <b key={index}>{text}</b>;
        return (
          <b key={index} class="value" style={{ '--value': `var(--value-${is}, var(--faint))` }}>
            {text}
          </b>
        );
      })}
    </>
  );
}

/** Prevents line breaks after the hyphen of names like "c3-7". */
function unbroken(text: string) {
  return text.split(/(\b\w+-\d+\b)/).map((part, index) =>
    index % 2 === 1 ? (
      <span key={index} class="whole">
        {part}
      </span>
    ) : (
      part
    ),
  );
}
