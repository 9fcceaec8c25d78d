import { KINDS, type RunData } from '../data.ts';
import type { Run } from '../run.ts';

const START = KINDS.indexOf('start');

/** The most lanes whose names fit, in a horizontal and in a vertical diagram. */
const MAX_LANES = 16;
const MAX_VERTICAL_LANES = 9;

/** A lane without a position yet: one server, or a group of nodes. */
export interface Row {
  name: string;
  nodes: number[];
}

/** Returns the lanes of a story's diagram. */
export function storyRows({ nodes, story }: RunData): Row[] {
  return story.lanes.map((node) => ({ name: nodes[node].name, nodes: [node] }));
}

/**
 * Returns the lanes of the whole run. Clients share one lane, servers keep the story's order, and
 * an idle administrator is omitted.
 */
export function allRows({ data, steps }: Run, vertical = false): Row[] {
  const { nodes, story } = data;
  const acted = new Set(steps.node.filter((_, row) => steps.kind[row] !== START));
  const order = [...new Set([...story.lanes, ...nodes.keys()])].filter(
    (node) => nodes[node].kind === 'server' || acted.has(node),
  );
  const rows = serverRows(
    data,
    order.filter((node) => nodes[node].kind !== 'client'),
    vertical ? MAX_VERTICAL_LANES : MAX_LANES,
  );
  const clients = order.filter((node) => nodes[node].kind === 'client');
  return clients.length === 0 ? rows : [{ name: 'clients', nodes: clients }, ...rows];
}

/** Of too many servers, those in the story or in faults get their own lanes first. */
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
