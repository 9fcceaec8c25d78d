import type { Packed } from './common-data.ts';

/** A column's encoding: unchanged, or as the difference to the previous row. */
export type Column = 'plain' | 'growing';

export type Table<C extends Record<string, Column>> = { rows: number } & {
  [name in keyof C]: Float64Array;
};

/** Decodes base64 and decompresses zlib. */
export async function inflate(text: string): Promise<Uint8Array> {
  const { readable, writable } = new DecompressionStream('deflate');
  // A Blob would be slower, because each chunk would come from another process.
  const writer = writable.getWriter();
  const written = Promise.all([writer.write(bytesOf(text)), writer.close()]);
  const [bytes] = await Promise.all([new Response(readable).arrayBuffer(), written]);
  return new Uint8Array(bytes);
}

/** Decodes base64, with the native decoder if there is one: it is ten times as fast. */
function bytesOf(text: string): Uint8Array<ArrayBuffer> {
  const newer = Uint8Array as { fromBase64?: (text: string) => Uint8Array<ArrayBuffer> };
  if (newer.fromBase64) return newer.fromBase64(text);
  const characters = atob(text);
  // A loop, because Uint8Array.from takes a second for a long run.
  const bytes = new Uint8Array(characters.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = characters.charCodeAt(index);
  return bytes;
}

/** Decodes, decompresses and parses JSON. */
export async function unpackJson<T>(text: string): Promise<T> {
  return JSON.parse(new TextDecoder().decode(await inflate(text)));
}

/** Decodes a table that is stored by column, as little-endian base-128 varints. */
export async function unpack<C extends Record<string, Column>>(
  packed: Packed,
  columns: C,
): Promise<Table<C>> {
  const bytes = await inflate(packed.data);
  const table: Record<string, Float64Array | number> = { rows: packed.rows };
  let at = 0;
  for (const [name, kind] of Object.entries(columns)) {
    const values = new Float64Array(packed.rows);
    at = readColumn(bytes, at, values);
    if (kind === 'growing') {
      for (let row = 1; row < values.length; row++) values[row] += values[row - 1];
    }
    table[name] = values;
  }
  return table as Table<C>;
}

/** Reads one column from an offset, and returns the offset of the next. */
function readColumn(bytes: Uint8Array, from: number, values: Float64Array): number {
  let at = from;
  for (let row = 0; row < values.length; row++) {
    let byte = bytes[at++];
    let value = byte & 127;
    for (let weight = 128; byte >= 128; weight *= 128) {
      byte = bytes[at++];
      value += (byte & 127) * weight;
    }
    values[row] = value;
  }
  return at;
}

/** Binary search: returns how many of the ascending values are at most the bound. */
export function after(values: ArrayLike<number>, bound: number): number {
  let low = 0;
  let high = values.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (values[middle] <= bound) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
