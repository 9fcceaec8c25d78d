package dev.faultline.simulation;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.Distribution;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The conditions of the fault-free recovery phase, and how soon the system must make progress in
 * it. The components are frozen: start from a short constructor and use the methods that return a
 * copy.
 *
 * @param latency one-way network latency in this phase; there is no loss or duplication
 * @param sync how long the healthy disks take to sync
 * @param bound the time within which a correct system completes an operation with probability above
 *     1 - 1e-9, if its clocks are accurate and no server has to catch up
 * @param catchUp the extra time allowed for each operation of the run that a server missed
 * @param turn the extra time allowed for each client, if clients have to wait for each other
 * @param core the minimum number of servers that are up and connected
 * @param settling for a system that needs only the core to be healed ({@link HealingPolicy#CORE}):
 *     how long leaders may keep changing after every client has made progress, on accurate clocks;
 *     empty for a system that needs all faults to end
 * @param rest the maximum time to quiescence (locks free, nothing in doubt) once every server is up
 *     and the load has ended, on accurate clocks. The run waits for it only if an invariant
 *     {@linkplain dev.faultline.check.Invariant#judgesRest checks the quiescent state}
 * @param proof how the recovery phase verifies that the system works again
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
  /** How the recovery phase verifies that the system works again. */
  public enum Proof {
    /** The load ends, and each client must complete a write within the time limit. */
    PROBES,
    /** The load, network and disks stay as they are; goodput must recover within the time limit. */
    GOODPUT,
    /**
     * Like {@link #GOODPUT}, but the time limit is extended for the backlog that the servers have
     * after the faults.
     */
    GOODPUT_AFTER_BACKLOG
  }

  /** Creates a recovery in which each client must complete a probe write ({@link Proof#PROBES}). */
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

  /** Creates a recovery that allows as much time to become quiescent as to make progress. */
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

  /** Creates a recovery for a system that makes progress only once all faults have ended. */
  public Recovery(
      Distribution latency, Distribution sync, Duration bound, Duration catchUp, int core) {
    this(latency, sync, bound, catchUp, Duration.ZERO, core, Optional.empty());
  }

  /** Creates a recovery with default disk speed and no catch-up time. */
  public Recovery(Distribution latency, Duration bound, int core) {
    this(latency, DiskSettings.DEFAULT.sync(), bound, Duration.ZERO, core);
  }

  /** Returns a copy whose disks take this long to sync. */
  public Recovery withSync(Distribution other) {
    return new Recovery(latency, other, bound, catchUp, turn, core, settling, rest, proof);
  }

  /** Returns a copy that allows this catch-up time for each operation that a server missed. */
  public Recovery withCatchUp(Duration time) {
    return new Recovery(latency, sync, bound, time, turn, core, settling, rest, proof);
  }

  /** Returns a copy that allows this time for each client that has to wait for its turn. */
  public Recovery withTurn(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, time, core, settling, rest, proof);
  }

  /**
   * Returns a copy for a system that needs only a quorum to be healed ({@link HealingPolicy#CORE}),
   * and whose leaders must stop changing within this time.
   */
  public Recovery settlingWithin(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, Optional.of(time), rest, proof);
  }

  /** Returns a copy that allows the system this time to become quiescent. */
  public Recovery restingWithin(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, time, proof);
  }

  /** Returns a copy whose time limit for making progress is longer by this time. */
  public Recovery delayedBy(Duration time) {
    return new Recovery(
        latency, sync, bound.plus(time), catchUp, turn, core, settling, rest, proof);
  }

  /** Returns a copy with another way to verify recovery: by probe writes or by goodput. */
  public Recovery provenBy(Proof other) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, rest, other);
  }

  /**
   * Returns a copy whose limits suit both systems: the longer of each time limit, and the larger
   * number of servers that must be up. The network and disk settings stay those of this instance.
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
