package dev.faultline.work;

import org.apiguardian.api.API;

/** Which job a free worker takes, and which one is shed when the queue is full. */
@API(status = API.Status.STABLE)
public enum QueuePolicy {
  /** First in, first out; a full queue rejects the new job. Expired jobs are still processed. */
  REJECT,
  /** Like {@link #REJECT}, but expired jobs are dropped when they reach the head of the queue. */
  DROP_EXPIRED,
  /** Last in, first out; a full queue drops its oldest job. */
  LIFO
}
