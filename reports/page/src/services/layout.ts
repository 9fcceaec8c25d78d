import { type CallGraphData, INGRESS } from './data.ts';
import { nameLines } from './names.ts';

interface Size {
  width: number;
  height: number;
}

export interface Box extends Size {
  x: number;
  y: number;
}

export interface Layout {
  width: number;
  height: number;
  services: Map<string, Box>;
  /** For each edge, its label and the SVG path from its caller to its callee. */
  edges: { label: Box; path: string }[];
}

/** A service, the label of an edge, or a place at which an edge crosses a column. */
interface Slot extends Box {
  column: number;
  /** The slots in the previous column that it is connected to. */
  before: Slot[];
}

const SERVICE = { width: 132, height: 54 };
/** The room for a service's name, in a wide font. */
const NAME = { padding: 22, character: 9.2, line: 20 };
const LABEL = { width: 144, height: 66 };
const CROSSING = { width: 0, height: 4 };
const ROW_GAP = 16;
const MIN_COLUMN_GAP = 36;
const MAX_COLUMN_GAP = 120;

/**
 * Lays out the graph in layers, with callers on the left. As in Graphviz, labels have columns of
 * their own between the layers, and long edges have a slot in each column, so nothing overlaps.
 */
export function layOut(graph: CallGraphData, available: number): Layout {
  const columns: Slot[][] = [];
  const add = (column: number, size: Size, before: Slot[] = []): Slot => {
    const slot = { column, before, x: 0, y: 0, ...size };
    while (columns.length <= column) columns.push([]);
    columns[column].push(slot);
    return slot;
  };
  const services = new Map(
    [...layers(graph)].map(([name, layer]) => [name, add(2 * layer, sizeOf(name))]),
  );
  const routes = graph.edges.map((edge) => {
    const ends = [edge.from, edge.to].map((name) => services.get(name) as Slot);
    const [left, right] = [...ends].sort((a, b) => a.column - b.column);
    const label = add(left.column + 1, LABEL, [left]);
    const slots = [left, label];
    for (let column = label.column + 1; column < right.column; column++) {
      slots.push(add(column, CROSSING, slots.slice(-1)));
    }
    if (left !== right) right.before.push(...slots.slice(-1));
    slots.push(right);
    return { label, slots: left === ends[0] ? slots : slots.reverse() };
  });
  return {
    ...place(columns, available),
    services,
    edges: routes.map(({ label, slots }) => ({ label, path: path(slots) })),
  };
}

function sizeOf(name: string): Size {
  const lines = nameLines(name);
  const text = Math.ceil(NAME.character * Math.max(...lines.map((line) => line.length)));
  return {
    width: Math.max(SERVICE.width, text + NAME.padding),
    height: SERVICE.height + (lines.length - 1) * NAME.line,
  };
}

/**
 * Puts each service one layer after its last caller, and one without callers beside the ingress.
 * An edge that closes a cycle points left.
 */
function layers({ services, edges }: CallGraphData): Map<string, number> {
  const layers = new Map([[INGRESS, 0]]);
  for (const { name } of services) {
    const neighbours = edges.flatMap(({ from, to }) =>
      to === name ? [from] : from === name ? [to] : [],
    );
    layers.set(name, 1 + Math.max(-1, ...neighbours.map((other) => layers.get(other) ?? -1)));
  }
  return layers;
}

/** Orders each column by the barycentres of the slots before it, which avoids most crossings. */
function place(columns: Slot[][], available: number): Size {
  const heightOf = (column: Slot[]) => column.reduce((sum, slot) => sum + slot.height + ROW_GAP, 0);
  const widthOf = (index: number) => Math.max(0, ...columns[index].map((slot) => slot.width));
  const height = Math.max(...columns.map(heightOf));
  const spare = columns.reduce((rest, _, index) => rest - widthOf(index), available);
  const fitting = Math.floor(spare / Math.max(1, columns.length - 1));
  const gap = Math.max(MIN_COLUMN_GAP, Math.min(MAX_COLUMN_GAP, fitting));
  const barycentre = ({ before }: Slot) =>
    before.length === 0 ? height : before.reduce((sum, b) => sum + middle(b), 0) / before.length;
  let x = 0;
  columns.forEach((column, index) => {
    const width = widthOf(index);
    // Spreading a short column over the whole height keeps its edges flat.
    const rowGap = ROW_GAP + (height - heightOf(column)) / column.length;
    let y = rowGap / 2;
    for (const slot of column.sort((a, b) => barycentre(a) - barycentre(b))) {
      Object.assign(slot, { x, y, width });
      y += slot.height + rowGap;
    }
    x += width + gap;
  });
  return { width: x - gap, height };
}

function middle(box: Box): number {
  return box.y + box.height / 2;
}

/** Connects the facing sides of consecutive slots, and runs straight through those in between. */
function path(slots: Slot[]): string {
  // The two halves of a service's edge to itself would coincide without an offset.
  const offset = slots[0] === slots[slots.length - 1] ? 12 : 0;
  const curves = slots.slice(1).map((to, index) => {
    const from = slots[index];
    const forward = from.column < to.column;
    const [x1, x2] = forward ? [from.x + from.width, to.x] : [from.x, to.x + to.width];
    const [y1, y2] = [from, to].map((slot) => middle(slot) + (forward ? -offset : offset));
    const bend = (x1 + x2) / 2;
    return `${index === 0 ? 'M' : 'L'}${x1} ${y1}C${bend} ${y1} ${bend} ${y2} ${x2} ${y2}`;
  });
  return curves.join('');
}
