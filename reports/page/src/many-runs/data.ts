/** The first screen of a comparison, a sweep or a campaign, in texts that Java formats. */
export interface OverviewData {
  /** The first word or words of the command's output: "PASS", "VIOLATION". */
  verdict: string;
  conclusion: string;
  context: string[];
  /** Repeats all of it. */
  command: string;
  tables: TableData[];
  /** A note without a label continues the previous one. */
  notes: { label: string; texts: string[] }[];
  charts: { name: string; svg: string }[];
}

export interface TableData {
  title: string;
  headings: string[];
  rows: TableRow[];
  legend: string[];
  /** A main table precedes the notes. Another is closed at first if charts follow it. */
  isMain: boolean;
}

export interface TableRow {
  /** The first names the row. */
  cells: string[];
  /** The label of its run on this page, and the command that repeats it; both may be empty. */
  run: string;
  command: string;
}
