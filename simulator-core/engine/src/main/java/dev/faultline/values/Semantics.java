package dev.faultline.values;

import org.apiguardian.api.API;

/**
 * The version of simulated behaviour. A correction that changes what happens in a run applies from
 * one version on, so that stored recordings and failures replay as they were written. Each version
 * includes the corrections of the earlier ones. The manual lists all of them, by version, in {@code
 * docs/reference/corrections.md}.
 */
@API(status = API.Status.STABLE)
public enum Semantics {
  /** The behaviour of the first release, without corrections. */
  V1(1),
  /** Gives periodic timers random phases, and corrects balancers, orders and overloaded runs. */
  V2(2),
  /** Ends a client's operations when it crashes, and corrects the recovery phase and Raft. */
  V3(3),
  /** Checks root-cause invariants, and mainly corrects health probes and failure detection. */
  V4(4),
  /** The recovery phase waits for replication, and speeds up the disks of clients. */
  V5(5),
  /** Mainly corrects the reach of faults, replica placement and the environment of programs. */
  V6(6),
  /** The models of Kafka, Flink, Cassandra, Kubernetes and others follow them more closely. */
  V7(7),
  /** Faults and loads have their stated size in the core protocols; also corrects two checks. */
  V8(8);

  /** The version that a run uses unless its scenario selects another. */
  public static final Semantics CURRENT = V8;

  private final int number;

  Semantics(int number) {
    this.number = number;
  }

  /**
   * Returns the version with the given number.
   *
   * @throws IllegalArgumentException if there is no such version
   */
  public static Semantics of(long number) {
    for (Semantics each : values()) {
      if (each.number == number) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "expected semantics from 1 to " + CURRENT.number + ", got " + number);
  }

  /** Returns the number by which scenarios select this version. */
  public int number() {
    return number;
  }

  /** Returns whether this version includes the corrections of {@code other}. */
  public boolean isAtLeast(Semantics other) {
    return number >= other.number;
  }
}
