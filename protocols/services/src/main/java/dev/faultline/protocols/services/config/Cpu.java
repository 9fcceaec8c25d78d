package dev.faultline.protocols.services.config;

import dev.faultline.values.AsText;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** An amount of CPU, as Kubernetes writes it. */
@AsText(what = "cores such as 2, 0.5 or 500m", pattern = Cpu.PATTERN, allowsNumbers = true)
public record Cpu(long millicores) {

  static final String PATTERN = "^([0-9]{1,4}([.][0-9]*)?|[.][0-9]+|[0-9]{1,7}m)$";

  /** Parses an amount; a fraction of a millicore is rounded up. */
  public static Cpu parse(String text) {
    if (text.length() > 30 || !text.matches(PATTERN)) {
      throw new IllegalArgumentException(
          "expected cores such as 2, 0.5 or 500m, got '" + text + "'");
    }
    return new Cpu(
        text.endsWith("m")
            ? Long.parseLong(text.substring(0, text.length() - 1))
            : new BigDecimal(text).movePointRight(3).setScale(0, RoundingMode.UP).longValue());
  }

  @Override
  public String toString() {
    return millicores % 1000 == 0 ? Long.toString(millicores / 1000) : millicores + "m";
  }
}
