/** The data of the page that `--watch` serves; everything else arrives as a `WatchState`. */
export interface WatchPageData {
  watch: true;
}

/** An event of `/events`. The Java class `WatchPage` writes it. */
export interface WatchState {
  /** The change that started the run in progress. */
  running?: string;
  /** What the latest run printed, if it ended without a result. */
  error?: string;
  /** The latest result. */
  result?: WatchResult;
}

export interface WatchResult {
  id: string;
  /** What the command printed. */
  output: string;
  /** The figures that differ from the result before, as lines of a table. */
  changes: string[];
  /** The names under which the server has the report or the charts. */
  files: string[];
}
