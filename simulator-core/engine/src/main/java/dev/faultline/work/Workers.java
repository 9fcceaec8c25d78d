package dev.faultline.work;

import org.apiguardian.api.API;

/**
 * The worker pool and job queue of one incarnation of a node. Jobs take virtual time but do not
 * block handlers. They slow down and pause with the machine, and are lost in a crash.
 *
 * @param <J> the type of a job
 */
@API(status = API.Status.STABLE)
public interface Workers<J> {
  /**
   * Starts a job on a free worker, or queues it. Jobs may be started or shed before this method
   * returns, but none completes before then.
   *
   * @param timeoutNanos the timeout from now, after which the job counts as expired
   */
  void submit(J job, long timeoutNanos);

  /** Returns the number of queued jobs. */
  int waiting();

  /** Returns the number of busy workers. */
  int busy();

  /** Returns the busy time in this incarnation, summed over all workers. */
  long busyNanos();
}
