package dev.faultline.campaign.tolerance;

import java.util.List;
import java.util.stream.Stream;

/**
 * The faults and settings that a system is subjected to in a trial.
 *
 * @param words a short label: {@code 2 of 5}
 * @param settings the overrides that apply it to a fault-free scenario
 * @param served whether clients are expected to be served throughout
 */
public record Condition(String words, List<String> settings, boolean served) {
  public Condition {
    settings = List.copyOf(settings);
  }

  /** Returns a copy with one more override in front, which the existing ones may replace. */
  Condition after(String setting) {
    return new Condition(
        words, Stream.concat(Stream.of(setting), settings.stream()).toList(), served);
  }
}
