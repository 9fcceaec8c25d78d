/**
 * What a run's clients experienced. Java formats the texts, so that they read as in the terminal;
 * `docs/reference/figures.md` defines each figure. Times are virtual microseconds.
 */
export interface ServiceLevelData {
  /** The rows of the first screen. */
  summary: RowData[];
  /** The rows of the section *Availability*. */
  details: RowData[];
  /** The latency above which a success is slow; null if none applies. */
  objective: { latency: number; text: string } | null;
  /** The subjects that had outages: all operations first, and then the worst. */
  lanes: SubjectData[];
  /** The number of further subjects that had outages. */
  omittedLanes: number;
}

export interface RowData {
  name: string;
  items: string[];
  /** Whether each item has a line of its own. */
  isList: boolean;
}

export interface SubjectData {
  /** Includes its share of the load. */
  name: string;
  outages: { from: number; to: number; text: string }[];
}

export interface ImpactData {
  /** Its figures, its use of the error budget, and whether latency did not return. */
  lines: string[];
  /** For all clients, and then by region. */
  phases: PhaseTableData[];
  /** Whether its phases are left out, because many other faults were worse. */
  omitsPhases: boolean;
}

export interface PhaseTableData {
  /** Whose figures these are; empty unless clients are in several regions. */
  clients: string;
  /** Before, during and after the fault, without the phases that have no operations. */
  rows: Record<'phase' | 'span' | 'availability' | 'slow' | 'throughput' | 'p50' | 'p99', string>[];
}
