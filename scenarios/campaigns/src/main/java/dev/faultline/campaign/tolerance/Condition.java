package dev.faultline.campaign.tolerance;

import java.util.List;
import java.util.stream.Stream;

/**
 * The faults and settings under which a protocol's fault tolerance is tested.
 *
 * @param words a short label, such as {@code 2 of 5}
 * @param settings the scenario overrides that apply the condition to a fault-free scenario
 * @param served whether clients are expected to be served throughout
 */
public record Condition(String words, List<String> settings, boolean served) {
  public Condition {
    settings = List.copyOf(settings);
  }

  /** Returns a copy with one more override, over which the existing ones take precedence. */
  Condition after(String setting) {
    return new Condition(
        words, Stream.concat(Stream.of(setting), settings.stream()).toList(), served);
  }
}
