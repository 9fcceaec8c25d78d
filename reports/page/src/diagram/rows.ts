import { KINDS, type RunData } from '../data.ts';
import type { Run } from '../run.ts';

const START = KINDS.indexOf('start');

/** More lanes than these have no room for their names; on a phone, far fewer. */
const MOST = 16;
const MOST_UPRIGHT = 9;

/** A lane before it has its place: a server, or many nodes together. */
export interface Row {
  name: string;
  nodes: number[];
}

/** The lanes of a story's diagram. */
export function storyRows({ nodes, story }: RunData): Row[] {
  return story.lanes.map((node) => ({ name: nodes[node].name, nodes: [node] }));
}

/**
 * Lanes of the whole run: the clients share one, servers stand as they do in the story, and an
 * administrator who only started has none.
 */
export function allRows({ data, steps }: Run, upright = false): Row[] {
  const { nodes, story } = data;
  const acted = new Set(steps.node.filter((_, row) => steps.kind[row] !== START));
  const order = [...new Set([...story.lanes, ...nodes.keys()])].filter(
    (node) => nodes[node].kind === 'server' || acted.has(node),
  );
  const rows = serverRows(
    data,
    order.filter((node) => nodes[node].kind !== 'client'),
    upright ? MOST_UPRIGHT : MOST,
  );
  const clients = order.filter((node) => nodes[node].kind === 'client');
  return clients.length === 0 ? rows : [{ name: 'clients', nodes: clients }, ...rows];
}

/** Of too many, those of the story and of faults have lanes, and the first few; the rest share one. */
function serverRows({ nodes, story, faults }: RunData, servers: number[], most: number): Row[] {
  const rowOf = (node: number) => ({ name: nodes[node].name, nodes: [node] });
  if (servers.length <= most) return servers.map(rowOf);
  const all = new Set(servers);
  const wanted = new Set([
    ...story.lanes,
    servers[0],
    ...faults.flatMap((fault) => fault.nodes),
    ...servers,
  ]);
  const own = new Set([...wanted].filter((node) => all.has(node)).slice(0, most / 2));
  const rest = servers.filter((node) => !own.has(node));
  return [
    ...servers.filter((node) => own.has(node)).map(rowOf),
    { name: `+ ${rest.length}`, nodes: rest },
  ];
}
