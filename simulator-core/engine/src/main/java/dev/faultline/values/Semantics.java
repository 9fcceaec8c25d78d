package dev.faultline.values;

import org.apiguardian.api.API;

/**
 * The version of simulated behaviour. A correction that changes what happens in a run applies from
 * one version on, so that stored recordings and failures replay as they were written.
 */
@API(status = API.Status.STABLE)
public enum Semantics {
  /** The behaviour of the first release. */
  V1(1),
  /** Adds seeded timer phases, and other fixes listed in {@code docs/reference/semantics.md}. */
  V2(2),
  /** A client's operations end when it crashes; also corrects the recovery phase. */
  V3(3),
  /** Corrections that follow the modelled real systems more closely; the manual lists them. */
  V4(4),
  /** The recovery phase waits for replication, and speeds up the disks of clients. */
  V5(5),
  /** {@code isolate} and {@code slow} reach more systems; the manual lists all changes. */
  V6(6),
  /** Clients, defaults and routing follow the real systems; the manual lists all changes. */
  V7(7),
  /** Faults and loads have their stated size in the core protocols; see the manual. */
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
