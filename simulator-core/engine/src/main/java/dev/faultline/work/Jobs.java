package dev.faultline.work;

import org.apiguardian.api.API;

/**
 * The callbacks through which {@link Workers} run a node's jobs. Every job is either completed or
 * shed, unless the node crashes first.
 *
 * @param <J> the type of a job
 */
@API(status = API.Status.STABLE)
public interface Jobs<J> {
  /** The reason why a job was shed. */
  enum Shed {
    /** There was no room in the queue. */
    FULL,
    /** Its timeout expired, or it was withdrawn. */
    EXPIRED
  }

  /** Returns whether a job may queue behind {@code waiting} others; if not, it is shed as full. */
  default boolean mayWait(J job, int waiting) {
    return true;
  }

  /**
   * Returns whether a queued job was cancelled. If so, it is shed as expired when it reaches the
   * head of the queue, and is counted as cancelled.
   */
  default boolean isWithdrawn(J job) {
    return false;
  }

  /**
   * Called when a worker starts a job.
   *
   * @return the job's duration in nanoseconds on a machine that is not slowed; at least 0
   */
  long begin(J job);

  /** Called in a new handler when a job is done. Its worker has already moved on to the next. */
  void done(J job);

  /** Called when a job is rejected or dropped from the queue. */
  void shed(J job, Shed why);
}
