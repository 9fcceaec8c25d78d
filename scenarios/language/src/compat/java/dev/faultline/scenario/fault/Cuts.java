package dev.faultline.scenario.fault;

import dev.faultline.fault.Cut;
import dev.faultline.random.Luck;

/**
 * @deprecated Use {@link RandomPartitions}.
 */
@Deprecated
public final class Cuts {
  private Cuts() {}

  public static Cut partial(Pool pool, Luck random) {
    return RandomPartitions.partial(pool, random);
  }
}
