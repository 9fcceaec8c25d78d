package dev.faultline.cli.terminal;

import dev.faultline.comparison.Side;
import java.util.List;

/** Says which runs of a comparison do other work than the first. */
public final class WorkloadMismatchFormatter {
  private WorkloadMismatchFormatter() {}

  /** Returns a sentence for each such run. */
  public static List<String> of(List<Side> sides) {
    return sides.stream()
        .filter(Side::doesDifferentWork)
        .map(side ->
            side.name()
                + ": different work ("
                + String.join(", ", side.differentWork())
                + "), so its figures do not show which system is better")
        .toList();
  }
}
