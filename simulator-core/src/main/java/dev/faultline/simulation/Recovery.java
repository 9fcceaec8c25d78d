package dev.faultline.simulation;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.Distribution;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The fault-free recovery phase, and how soon the system must make progress in it. The components
 * are frozen: start from a short constructor and use the methods that return a copy.
 *
 * @param latency one-way network latency in this phase; there is no loss or duplication
 * @param sync how long the healthy disks take to sync
 * @param bound the correct system whose servers missed nothing completes an operation within this
 *     time with probability above 1 - 1e-9, on clocks that run true
 * @param catchUp how much longer it may take for each operation of the run that a server missed
 * @param turn how much longer it may take for each client, where they have to wait for each other
 * @param core how many servers are up and connected at least
 * @param settling for a system that needs only the core to be healed ({@link Healing#CORE}): how
 *     long leaders may keep changing after every client has made progress, on accurate clocks;
 *     empty for a system that needs all faults to end
 * @param rest the maximum time to quiescence (locks free, nothing in doubt) once every server is up
 *     and the load has ended, on accurate clocks. The run waits for it only if an invariant
 *     {@linkplain dev.faultline.check.Invariant#judgesRest checks the quiescent state}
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
    /** The load, network and disks stay as they are; goodput must recover within the bound. */
    GOODPUT,
    /** Like {@link #GOODPUT}, but the servers' backlog after the faults extends the bound. */
    GOODPUT_AFTER_BACKLOG
  }

  /** Creates a recovery that is checked with probes. */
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

  /** Creates a recovery whose time to quiescence equals its progress bound. */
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

  /** Creates the recovery of a system that needs all faults to end. */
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

  /** Returns a copy that needs only the core healed, with stable leaders after this time. */
  public Recovery settlingWithin(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, Optional.of(time), rest, proof);
  }

  /** Returns a copy with this time to quiescence. */
  public Recovery restingWithin(Duration time) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, time, proof);
  }

  /** Returns a copy whose progress bound is longer by this time. */
  public Recovery delayedBy(Duration time) {
    return new Recovery(
        latency, sync, bound.plus(time), catchUp, turn, core, settling, rest, proof);
  }

  /** Returns a copy that is checked in another way. */
  public Recovery provenBy(Proof other) {
    return new Recovery(latency, sync, bound, catchUp, turn, core, settling, rest, other);
  }

  /**
   * Returns a copy with this network and these disks whose bounds suit both systems: the longer of
   * each time, and the larger core.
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
