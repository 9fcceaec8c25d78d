package dev.faultline.values;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Chooses the digits of a number that {@link NumberFormats} prints. */
@FunctionalInterface
public interface Rounding {

  /**
   * At most two decimals, never rounded up, so that 99.999 % does not read as 100 %. The first step
   * removes floating-point error, which would turn {@code 0.3 - 0.01} into 28.99 %.
   */
  Rounding DOWN =
      number ->
          number
              .setScale(11, RoundingMode.HALF_UP)
              .setScale(2, RoundingMode.DOWN)
              .stripTrailingZeros();

  /** Rounds half up to this many significant digits, and omits trailing zeros. */
  static Rounding significant(int digits) {
    return number -> number.round(new MathContext(digits)).stripTrailingZeros();
  }

  /** Rounds half up to exactly this many decimals. */
  static Rounding decimals(int decimals) {
    return number -> number.setScale(decimals, RoundingMode.HALF_UP);
  }

  /** Returns the rounded number, whose scale is the number of decimals to print. */
  BigDecimal round(BigDecimal number);
}
