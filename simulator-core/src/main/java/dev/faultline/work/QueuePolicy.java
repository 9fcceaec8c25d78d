package dev.faultline.work;

import org.apiguardian.api.API;

/** Which job a free worker takes, and which one is shed when the queue is full. */
@API(status = API.Status.STABLE)
public enum QueuePolicy {
  /** First in, first out; a full queue rejects the newcomer. What has expired is done in vain. */
  REJECT,
  /** The same, but what has expired is dropped when it is first in line. */
  DROP_EXPIRED,
  /** Last in, first out; in a full queue the oldest makes room. */
  LIFO
}
