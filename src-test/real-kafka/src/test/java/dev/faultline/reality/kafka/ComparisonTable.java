package dev.faultline.reality.kafka;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints real and simulated figures side by side, in Markdown. */
final class ComparisonTable {
  private ComparisonTable() {}

  static void printHeader(String version) {
    System.out.printf(
        "| story | figure | Kafka %s | simulator | ratio |\n|---|---|--:|--:|--:|\n", version);
  }

  /** Prints a row for each figure that either side has. */
  static void print(Story story, List<Figures> trials, List<Figures> seeds) {
    for (Figure figure : Figure.values()) {
      Optional<Summary> real = Summary.of(trials, figure);
      Optional<Summary> simulated = Summary.of(seeds, figure);
      if (real.isPresent() || simulated.isPresent()) {
        System.out.printf(
            "| %s | %s | %s | %s | %s |\n",
            story.title(),
            figure.title,
            real.map(each -> cell(each, trials.size())).orElse(""),
            simulated.map(each -> cell(each, seeds.size())).orElse(""),
            real.filter(base -> base.value() > 0)
                .flatMap(base -> simulated.map(each -> number(each.value() / base.value())))
                .orElse(""));
      }
    }
  }

  private static String cell(Summary summary, int trials) {
    String range = " (" + number(summary.low()) + " to " + number(summary.high()) + ")";
    return number(summary.value())
        + (summary.low() < summary.high() ? range : "")
        + (summary.trials() < trials ? " in " + summary.trials() + " of " + trials : "");
  }

  private static String number(double value) {
    return new DecimalFormat("0.##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
  }
}
