package dev.faultline.work;

import org.apiguardian.api.API;

/**
 * The workers of one life of a node, with the queue in front of them. Work takes time and keeps no
 * handler from running. It is slowed and paused with its machine, and lost when that crashes.
 *
 * @param <J> what the node calls a job
 */
@API(status = API.Status.STABLE)
public interface Workers<J> {
  /**
   * Gives a job to a free worker, or lets it wait for one. Jobs may begin or be shed before this
   * returns; none is done by then.
   *
   * @param patienceNanos so long from now somebody waits for it; later it has expired
   */
  void submit(J job, long patienceNanos);

  /** How many jobs wait for a worker. */
  int waiting();

  /** How many workers have a job. */
  int busy();

  /** For how long workers had a job in this life, taken together: twice as long for two. */
  long busyNanos();
}
