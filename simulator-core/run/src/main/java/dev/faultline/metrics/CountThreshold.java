package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.TypeCounts;
import java.util.Locale;
import java.util.Optional;

/**
 * A gate on the number of facts or messages of one type in the fault phase.
 *
 * @param type the name by which traces and triggers know the type
 * @param threshold the limit, a number
 */
public record CountThreshold(Counted counted, String type, Threshold threshold)
    implements Validation, StatedLimit.OfThreshold {
  /** What a gate counts. */
  public enum Counted {
    /** The facts that nodes reported. */
    FACTS,
    /** The messages that were sent, whether or not they arrived. */
    MESSAGES;

    /** Returns the key of the gate in scenarios. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public CountThreshold {
    threshold.require(Threshold.Unit.NUMBER);
  }

  /** Stored failures accept few characters in a name, and a program's types may have any. */
  @Override
  public String name() {
    return counted.key() + "." + type.replaceAll("[^A-Za-z0-9.]", "-");
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return judge(ending).why();
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  /** Returns whether the gate demands a minimum. */
  public boolean isLowerLimit() {
    return threshold.admits(Double.POSITIVE_INFINITY);
  }

  /** Returns whether a single occurrence misses the limit. */
  public boolean allowsNone() {
    return !isLowerLimit() && !threshold.admits(1);
  }

  @Override
  public Judgement judge(Ending ending) {
    TypeCounts counts = ending.readings().typeCounts();
    Optional<Long> observed =
        Optional.ofNullable(
            (counted == Counted.FACTS ? counts.facts() : counts.messages()).get(type));
    if (observed.isEmpty()) {
      return ThresholdResultBuilder.undecided("the run did not count " + subject());
    }
    long count = observed.get();
    String measured = subject() + ": " + count;
    if (ending.duration() < ending.readings().period().until()
        && threshold.isOpenAt((double) count)) {
      return ThresholdResultBuilder.undecided(measured + ", but the run stopped early");
    }
    return ThresholdResultBuilder.judgement(
        name(), threshold.admits((double) count), 1, measured, threshold.toString(), ending);
  }

  private String subject() {
    return type + " " + counted.key();
  }
}
