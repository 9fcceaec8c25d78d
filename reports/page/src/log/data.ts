/** A count from each time on. Times are virtual microseconds. */
type Changes = [time: number, value: number][];

/** What a run of a partitioned log measured. */
export interface LogData {
  /** What the settings guarantee, one sentence each. */
  promises: string[];
  /** The figures, worded as in the terminal. */
  answers: { name: string; items: string[] }[];
  /** Says which partitions have a lane. */
  aboutLanes: string;
  lanes: { name: string; segments: Segment[] }[];
  /** The number of partitions without a leader; empty if the lanes show all of them. */
  leaderless: Changes;
  /** Says which groups are charted; empty if all are. */
  aboutGroups: string;
  /** The group with the longest stall is first. */
  groups: GroupData[];
}

/** An interval with one leader and one set of in-sync replicas. */
export interface Segment {
  from: number;
  to: number;
  health: 'NO_LEADER' | 'BELOW_MIN_ISR' | 'UNDER_REPLICATED' | 'IN_SYNC';
  /** Descriptions, the longest first. */
  labels: string[];
}

export interface GroupData {
  name: string;
  /** The rebalance protocol. */
  protocol: string;
  lag: Changes;
  /** The number of partitions without an owner. */
  unassigned: Changes;
  rebalances: { from: number; to: number; reason: string }[];
}
