package dev.faultline.engine;

import dev.faultline.random.Distribution;
import java.util.ArrayList;
import java.util.List;

/** The product of all active slowdown factors; exactly 1 when there are none. */
public final class Slowdown {
  private final List<Double> factors = new ArrayList<>();
  private double product = 1;

  /** Adds a slowdown factor until the matching {@link #end}. */
  public void begin(double factor) {
    factors.add(factor);
    multiply();
  }

  public void end(double factor) {
    factors.remove((Object) factor);
    multiply();
  }

  /** Multiplies a duration by a factor; the cap {@link Distribution#MAX_NANOS} avoids overflow. */
  public static long stretched(long nanos, double factor) {
    return (long) Math.min(Distribution.MAX_NANOS, nanos * factor);
  }

  public double factor() {
    return product;
  }

  private void multiply() {
    product = 1;
    for (double factor : factors) {
      product *= factor;
    }
  }
}
