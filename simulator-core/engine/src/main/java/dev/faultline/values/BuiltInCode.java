package dev.faultline.values;

/** Tells our protocols and metric collectors from those of users, whose contracts are checked. */
public final class BuiltInCode {
  public static final String PROTOCOLS_PACKAGE = "dev.faultline.protocols.";

  private static final String METRICS_PACKAGE = "dev.faultline.metrics.";

  private BuiltInCode() {}

  /** Returns whether a protocol, a collector or the provider of one is part of Faultline. */
  public static boolean includes(Object source) {
    String name = source.getClass().getName();
    return name.startsWith(PROTOCOLS_PACKAGE) || name.startsWith(METRICS_PACKAGE);
  }
}
