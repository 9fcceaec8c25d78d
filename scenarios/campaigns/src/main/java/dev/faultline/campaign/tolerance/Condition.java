package dev.faultline.campaign.tolerance;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a system has to bear in a trial.
 *
 * @param words for people, short: {@code 2 of 5}
 * @param settings that make a calm scenario so, in the form of overrides
 * @param served should clients be served all the while, by the fault budget?
 */
public record Condition(String words, List<String> settings, boolean served) {
  public Condition {
    settings = List.copyOf(settings);
  }

  /** The same after another setting, which these may replace. */
  Condition after(String setting) {
    return new Condition(
        words, Stream.concat(Stream.of(setting), settings.stream()).toList(), served);
  }
}
