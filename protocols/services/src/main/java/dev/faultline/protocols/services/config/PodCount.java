package dev.faultline.protocols.services.config;

import dev.faultline.values.AsText;

/** A number of pods, or a percentage of the replicas. */
@AsText(what = "pods such as 2 or 25%", pattern = PodCount.PATTERN, allowsNumbers = true)
public record PodCount(int value, boolean isPercent) {

  static final String PATTERN = "^[0-9]{1,5}%?$";

  public static PodCount parse(String text) {
    if (!text.matches(PATTERN)) {
      throw new IllegalArgumentException(
          "expected a number of pods such as 2, or a whole percentage such as 25%, got '"
              + text
              + "'");
    }
    return new PodCount(Integer.parseInt(text.replace("%", "")), text.endsWith("%"));
  }

  public int roundedUp(int replicas) {
    return isPercent ? Math.ceilDiv(value * replicas, 100) : value;
  }

  public int roundedDown(int replicas) {
    return isPercent ? value * replicas / 100 : value;
  }

  void requireAtMostAll(String setting) {
    if (isPercent && value > 100) {
      throw new IllegalArgumentException(setting + ": expected at most 100%, got " + this);
    }
  }

  @Override
  public String toString() {
    return value + (isPercent ? "%" : "");
  }
}
