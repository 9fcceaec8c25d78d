/** The merged logs of all nodes, as columns of equal length, in the order of their events. */
export interface NodeLogsData {
  event: number[];
  time: number[];
  node: number[];
  /** Whether the line is a note of the simulator, such as a start or a crash. */
  mark: boolean[];
  /** Free of control characters, except tabs. */
  text: string[];
  /** The number of lines that did not fit. */
  omitted: number;
}

export const ALL_NODES = -1;

/** Returns the indexes of a node's lines that contain a text, ignoring case. */
export function matchingLines(logs: NodeLogsData, node: number, text: string): number[] {
  const wanted = text.toLowerCase();
  return [...logs.text.keys()].filter(
    (line) =>
      (node === ALL_NODES || logs.node[line] === node) &&
      logs.text[line].toLowerCase().includes(wanted),
  );
}
