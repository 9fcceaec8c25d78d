package dev.faultline.values;

import org.apiguardian.api.API;

/**
 * The version of simulated behaviour, with which a stored file is stamped. Every run has the
 * current behaviour. The stamp tells which defaults a file relies on, and whether its fingerprint
 * can still be expected.
 */
@API(status = API.Status.STABLE)
public enum Semantics {
  V1,
  V2,
  V3,
  V4,
  V5,
  V6,
  V7,
  V8,
  V9;

  /** The version of this release. It is raised when a correction changes runs. */
  public static final Semantics CURRENT = V9;

  /**
   * Returns the version with the given number.
   *
   * @throws IllegalArgumentException if there is no such version
   */
  public static Semantics of(long number) {
    if (number < 1 || number > CURRENT.number()) {
      throw new IllegalArgumentException(
          "expected semantics from 1 to " + CURRENT.number() + ", got " + number);
    }
    return values()[(int) number - 1];
  }

  /** Returns the number that stands for this version in files. */
  public int number() {
    return Integer.parseInt(name().substring(1));
  }
}
