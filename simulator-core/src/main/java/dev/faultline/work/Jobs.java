package dev.faultline.work;

import org.apiguardian.api.API;

/**
 * What a node does with the jobs of its {@link Workers}. Each is either done or shed, unless the
 * node crashes before.
 *
 * @param <J> what the node calls a job
 */
@API(status = API.Status.STABLE)
public interface Jobs<J> {
  /** Why a job is never worked on. */
  enum Shed {
    /** There was no room in the queue. */
    FULL,
    /** Nobody waits for it any more. */
    EXPIRED
  }

  /** May a job that finds no free worker wait behind so many? If not, the queue is full for it. */
  default boolean mayWait(J job, int waiting) {
    return true;
  }

  /**
   * Was a job called off while it waited? Then it is shed as expired when its turn comes, and
   * counted as cancelled.
   */
  default boolean isWithdrawn(J job) {
    return false;
  }

  /**
   * A worker takes a job up.
   *
   * @return how long it takes on a machine that no fault slows, nanoseconds, at least 0
   */
  long begin(J job);

  /** The work is done: a handler of its own. Its worker has gone on to the next job, if any. */
  void done(J job);

  /** A job leaves the queue undone, or never gets in. */
  void shed(J job, Shed why);
}
