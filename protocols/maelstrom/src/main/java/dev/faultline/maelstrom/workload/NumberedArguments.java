package dev.faultline.maelstrom.workload;

import dev.faultline.service.Chooser;

/** Turns the names that a {@link Chooser} draws into the integers that Maelstrom's nodes expect. */
public final class NumberedArguments {
  private NumberedArguments() {}

  /** Returns 0 for the key {@code k1}, 1 for {@code k2}, and so on. */
  public static long key(Chooser choose) {
    return Math.max(0, trailingNumber(choose.key()) - 1);
  }

  /** Returns 1 for the value {@code v1} of a small generated scenario, and so on. */
  public static long value(Chooser choose) {
    return trailingNumber(choose.unique());
  }

  private static long trailingNumber(String name) {
    int start = name.length();
    while (start > 0 && Character.isDigit(name.charAt(start - 1))) {
      start--;
    }
    return start == name.length() ? 0 : Long.parseLong(name.substring(start));
  }
}
