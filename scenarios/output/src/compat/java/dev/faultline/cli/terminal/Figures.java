package dev.faultline.cli.terminal;

import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;

/**
 * @deprecated Use {@link NumberFormats}.
 */
@Deprecated
public final class Figures extends NumberFormats {

  private Figures() {}

  public static String percent(double share) {
    return percent(share, Rounding.DOWN);
  }
}
