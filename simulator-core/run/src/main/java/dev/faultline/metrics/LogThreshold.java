package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.metrics.Threshold.Unit;
import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogValue;
import dev.faultline.values.About;
import java.util.Optional;

/**
 * A gate on a figure of a partitioned log.
 *
 * @param subject the topic or the group, whichever the measure is about; empty for all
 */
@About("A limit on a figure of a partitioned log, such as lost records or consumer lag.")
public record LogThreshold(KafkaMetric measure, Optional<String> subject, Threshold threshold)
    implements Validation {
  public LogThreshold {
    threshold.require(unitOf(measure));
  }

  public static Unit unitOf(KafkaMetric measure) {
    return measure.isDuration() ? Unit.DURATION : Unit.NUMBER;
  }

  @Override
  public String name() {
    return "log." + subject.map(name -> name + ".").orElse("") + measure.key();
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    return judgeAs(name(), ending);
  }

  /** Evaluates the gate, and reports a violation under the given name. */
  Judgement judgeAs(String check, Ending ending) {
    Optional<LogAnalysis> log = ending.readings().logAnalysis(ending.end()).map(this::narrowed);
    if (log.isEmpty()) {
      return ThresholdResults.undecided("the system is not a partitioned log");
    }
    Optional<LogValue> value = log.get().value(measure);
    if (value.isEmpty()) {
      return ThresholdResults.undecided(log.get().whyUnmeasured(measure).orElseThrow());
    }
    boolean isMet = threshold.admits((double) value.get().amount());
    String words = words(value.get());
    // A lower bound decides only if every larger value has the same verdict.
    if (value.get().caveat().isPresent() && isMet != threshold.admits(Double.POSITIVE_INFINITY)) {
      return ThresholdResults.undecided(words);
    }
    return ThresholdResults.judgement(check, isMet, 1, words, threshold.toString(), ending);
  }

  private LogAnalysis narrowed(LogAnalysis all) {
    return subject
        .map(name -> measure.isOfGroups() ? all.ofGroup(name) : all.ofTopic(name))
        .orElse(all);
  }

  private String words(LogValue value) {
    String amount =
        measure.isDuration()
            ? ThresholdResults.time(value.amount())
            : Long.toString(value.amount());
    return measure.description()
        + subject.map(name -> " (" + name + ")").orElse("")
        + ": "
        + value.qualify(amount)
        + value.caveat().map(why -> " (" + why + ")").orElse("");
  }
}
