/** How likely the failure was after some of its events. Times are virtual nanoseconds. */
export interface LikelihoodData {
  /** Sentences that say what a share counts, and what all forks have in common. */
  measure: string;
  fixed: string;
  /** What the jumps do not show, such as that there is none. */
  remarks: string[];
  /** The measured points, in the order of their events; event 0 is the start. */
  curve: PointData[];
  jumps: JumpData[];
  /** Null if no run that was tried passes. */
  passing: PassingData | null;
}

/** The forks after an event that failed, and the 95 % confidence interval of their share. */
export interface PointData {
  event: number;
  timeNanos: number;
  failed: number;
  forks: number;
  low: number;
  high: number;
}

/** A confirmed rise of the share at the event of `after`. */
export interface JumpData {
  before: PointData;
  after: PointData;
  /** What happened in the event. */
  text: string;
  /** The random decisions of the event that caused the rise. */
  decisions: string[];
}

export interface PassingData {
  /** How it was derived from the failing run: "without crash n3". */
  change: string;
  /** The first steps that only one of the runs has, up to the time of the violation. */
  onlyFailing: StepData[];
  onlyPassing: StepData[];
  /** Whether later differences are left out. */
  omitted: boolean;
}

/** A step of one of the two runs, with the number of its event in that run. */
export interface StepData {
  event: number;
  timeNanos: number;
  text: string;
}
