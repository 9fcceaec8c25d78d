/** The measurements of a system of services. Times are virtual microseconds. */
export interface CallGraphData {
  /** The window length of the edges' series, which start at time 0. */
  window: number;
  /** Callers come before their callees where cycles allow it. */
  services: ServiceData[];
  edges: EdgeData[];
  /** The periods in which alerts fired; null if the system has no monitoring. */
  alerts: AlertData[] | null;
  /** JSON of `TracesData`, deflated (zlib), in base64. */
  traces: string;
}

export interface ServiceData {
  name: string;
  /** Every change of its pods, as the orchestrator sees them. */
  replicas: [time: number, ready: number, desired: number][];
}

/** The calls from a service, or from the ingress, counted in the window in which they started. */
export interface EdgeData {
  from: string;
  to: string;
  calls: number[];
  /** The calls that failed after all retries. */
  failed: number[];
  /** The requests that were sent for the calls. */
  attempts: number[];
  /** The figures of the summary, which exclude the warm-up. */
  totals: { calls: number; failed: number; attempts: number };
}

export interface AlertData {
  name: string;
  /** Whether it pages someone, as opposed to filing a ticket. */
  pages: boolean;
  from: number;
  to: number;
}

export interface TracesData {
  /** In the order in which they started. */
  traces: TraceData[];
  /** The number of traces that exceeded the page's size budget. */
  omitted: number;
}

export interface TraceData {
  start: number;
  /** In the order in which they started; the first is the root. */
  spans: SpanData[];
  /** The number of further spans that exceeded the limit of a trace. */
  dropped: number;
}

/** A span, with times relative to the start of its trace. */
export interface SpanData {
  /** An index into the trace's spans; -1 for the root. */
  parent: number;
  /** The handling of a request, or one attempt of a call. */
  kind: 'server' | 'client';
  service: string;
  /** The name of the pod or client that recorded it. */
  node: string;
  name: string;
  from: number;
  to: number;
  /** Why it failed; empty if it succeeded. */
  error: string;
  /** The intervals in which the span itself is on the critical path. */
  critical: [from: number, to: number][];
}

/** The caller on the edges by which clients enter the system. */
export const INGRESS = 'ingress';
