/** A record longer than this is printed with one line per field. */
const ONE_LINE = 60;

/** Text with deeper nesting than this is not treated as a record. */
const MAX_DEPTH = 30;

/**
 * Pretty-prints "Append[term=3, entries=[…]]" over several lines. Only whitespace changes, and a
 * text with unbalanced brackets is returned unchanged.
 */
export function layOut(text: string): string {
  return matches(text) ? broken(text, '') : text;
}

/**
 * Parses "Vote[term=3, granted=true]" into names and values. Returns an empty list if the text is
 * not a record, or if a comma inside a value makes it ambiguous.
 */
export function fieldsOf(text: string): [name: string, value: string][] {
  const inner = text.match(/^[\w.$]+\[(.*)\]$/s)?.[1];
  if (inner === undefined || !matches(text)) return [];
  const parts: [string, string][] = [];
  for (const part of topLevel(inner)) {
    const named = part.match(/^(\w+)=(.*)$/s);
    if (!named) return [];
    parts.push([named[1], named[2]]);
  }
  return parts;
}

/** Returns whether the brackets are balanced. */
function matches(text: string): boolean {
  let depth = 0;
  for (const character of text) {
    if (character === '[') depth++;
    if (character === ']') depth--;
    if (depth < 0 || depth > MAX_DEPTH) return false;
  }
  return depth === 0;
}

function broken(text: string, indent: string): string {
  const open = text.indexOf('[');
  if (text.length + indent.length <= ONE_LINE || open < 0 || !text.endsWith(']')) return text;
  const inner = `${indent}  `;
  const parts = topLevel(text.slice(open + 1, -1)).map((part) => inner + broken(part, inner));
  return `${text.slice(0, open + 1)}\n${parts.join(',\n')}\n${indent}]`;
}

/** Splits at the commas outside all brackets. */
function topLevel(text: string): string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '[') depth++;
    if (text[at] === ']') depth--;
    if (depth === 0 && text.startsWith(', ', at)) {
      parts.push(text.slice(from, at));
      from = at + 2;
    }
  }
  parts.push(text.slice(from));
  return parts;
}
