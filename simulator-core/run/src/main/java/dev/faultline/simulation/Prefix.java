package dev.faultline.simulation;

import dev.faultline.random.Choices;
import dev.faultline.values.About;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The section {@code prefix}: the beginning of a run that is the same under every seed. */
@About("The beginning of the run, which fuzz keeps and continues differently in each seed.")
public record Prefix(
    @About("The end of the prefix.") Duration until,
    @About("The seed of the random decisions in the prefix; the scenario's own if omitted.")
        Optional<Long> seed) {
  public static final String KEY = "prefix";

  public Prefix {
    Require.notNegative("until", until);
  }

  /** Returns the source of a run's random decisions; {@code now} tells its virtual time. */
  public static Choices choices(RunSettings settings, LongSupplier now) {
    Choices own = settings.chance().choices(settings.seed(), settings.duration());
    Prefix prefix = settings.extensions().get(Prefix.class).orElse(null);
    if (prefix == null || prefix.seed.isEmpty()) {
      return own;
    }
    Choices kept = settings.chance().choices(prefix.seed.get(), settings.duration());
    long end = prefix.until.toNanos();
    return (decision, who, when, ordinal) ->
        (now.getAsLong() <= end ? kept : own).bits(decision, who, when, ordinal);
  }
}
