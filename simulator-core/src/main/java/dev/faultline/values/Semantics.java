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
  /**
   * Seeded timer phases, and the other corrections that {@code docs/reference/scenarios.md} lists.
   */
  V2(2),
  /** The operations of a client end when it crashes; corrections of the recovery. */
  V3(3),
  /** Corrections towards the systems that the manual names; it lists them. */
  V4(4);

  /** That of every run that does not ask for another. */
  public static final Semantics CURRENT = V4;

  private final int number;

  Semantics(int number) {
    this.number = number;
  }

  /**
   * The version that a scenario calls by a number.
   *
   * @throws IllegalArgumentException when there is none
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

  /** What a scenario calls it. */
  public int number() {
    return number;
  }

  /** Does it include the corrections of another version? */
  public boolean isAtLeast(Semantics other) {
    return number >= other.number;
  }
}
