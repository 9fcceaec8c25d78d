package dev.faultline.simulation;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.Distribution;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The calm after the faults, and how soon the system must make progress in it.
 *
 * @param latency one-way latency of the calm network; no loss, no duplication
 * @param sync how long the healthy disks take to sync
 * @param bound the correct system whose servers missed nothing completes an operation within this
 *     time with probability above 1 - 1e-9, on clocks that run true
 * @param catchUp how much longer it may take for each operation of the run that a server missed
 * @param turn how much longer it may take for each client, where they have to wait for each other
 * @param core how many servers are up and connected at least
 * @param settling for a system that needs no more than the core, whatever state the other servers
 *     and their links are in ({@link Healing#CORE}): how long leaders may go on changing after
 *     every client has made progress, on clocks that run true; empty for a system that needs all
 *     faults to end
 * @param rest how long the system takes at most to come to rest once every server is up again and
 *     clients want nothing more, on clocks that run true: until locks are free and nothing is in
 *     doubt. It passes only where an invariant {@link dev.faultline.check.Invariant#judgesRest
 *     judges the rest}
 * @param proof how the system shows that it works again
 */
@API(status = API.Status.STABLE)
public record Recovery(
    Distribution latency,
    Distribution sync,
    Duration bound,
    Duration catchUp,
    Duration turn,
    int core,
    Optional<Duration> settling,
    Duration rest,
    Proof proof) {
  /** How a system shows that it works again. */
  public enum Proof {
    /** The load ends, and each client completes a write within the bound. */
    PROBES,
    /**
     * The load goes on over the network and the disks of the scenario, and goodput is back within
     * the bound.
     */
    GOODPUT,
    /** The same, and the bound grows with what waits at the servers when the faults end. */
    GOODPUT_AFTER_BACKLOG
  }

  /** For a system whose clients probe. */
  public Recovery(
      Distribution latency,
      Distribution sync,
      Duration bound,
      Duration catchUp,
      Duration turn,
      int core,
      Optional<Duration> settling,
      Duration rest) {
    this(latency, sync, bound, catchUp, turn, core, settling, rest, Proof.PROBES);
  }

  /** For a system that rests as soon as it can be sure to have completed an operation. */
  public Recovery(
      Distribution latency,
      Distribution sync,
      Duration bound,
      Duration catchUp,
      Duration turn,
      int core,
      Optional<Duration> settling) {
    this(latency, sync, bound, catchUp, turn, core, settling, bound);
  }

  /** For a system that needs all faults to end. */
  public Recovery(
      Distribution latency, Distribution sync, Duration bound, Duration catchUp, int core) {
    this(latency, sync, bound, catchUp, Duration.ZERO, core, Optional.empty());
  }

  /** With disks of usual speed, for a system in which nothing has to be caught up with. */
  public Recovery(Distribution latency, Duration bound, int core) {
    this(latency, DiskSettings.DEFAULT.sync(), bound, Duration.ZERO, core);
  }

  /** The same for a system that takes so long to come to rest. */
  public Recovery restingWithin(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, time, proof);
  }

  /** The same for a system that takes so much longer to make progress. */
  public Recovery delayedBy(Duration time) {
    return new Recovery(
        latency, sync, bound.plus(time), catchUp, turn, core, settling, rest, proof);
  }

  /** The same for a system that shows in another way that it works. */
  public Recovery provenBy(Proof other) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, rest, other);
  }

  /**
   * The calm of this system, with the time and the servers that it and another both get by with:
   * the longer time, the larger core.
   */
  public Recovery orLater(Recovery other) {
    return new Recovery(
        latency,
        sync,
        later(bound, other.bound),
        later(catchUp, other.catchUp),
        later(turn, other.turn),
        Math.max(core, other.core),
        settling.flatMap(mine -> other.settling.map(theirs -> later(mine, theirs))),
        later(rest, other.rest),
        Collections.max(List.of(proof, other.proof)));
  }

  private static Duration later(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }
}
