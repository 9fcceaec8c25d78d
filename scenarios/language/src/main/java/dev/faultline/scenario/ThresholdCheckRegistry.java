package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.CountThreshold.Counted;
import dev.faultline.metrics.ErrorBudgetThreshold;
import dev.faultline.metrics.GaugeThreshold;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.MessagesPerOperation;
import dev.faultline.metrics.MetricThreshold;
import dev.faultline.metrics.MetricThresholdAlias;
import dev.faultline.metrics.OperationOutcomeThreshold;
import dev.faultline.metrics.WindowedThreshold;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** Assigns a YAML key and a codec to each kind of threshold check. */
public final class ThresholdCheckRegistry {
  private ThresholdCheckRegistry() {}

  /**
   * Returns the codec that accepts only these operation kinds, facts and messages; an empty list
   * admits any name.
   */
  public static OneOfCodec<Validation> codecs(List<String> kinds, Vocabulary vocabulary) {
    CountThresholdCodec facts = new CountThresholdCodec(Counted.FACTS, vocabulary.factName());
    CountThresholdCodec messages =
        new CountThresholdCodec(Counted.MESSAGES, vocabulary.messageName());
    OneOfCodec<Validation> gates =
        OneOfCodec.<Validation>of("a limit such as { latency: { p99: \"< 800ms\" } }")
            .or(
                "availability",
                AvailabilityThreshold.class.getAnnotation(About.class).value(),
                check -> WindowedThreshold.unscoped(check) instanceof AvailabilityThreshold,
                new AvailabilityThresholdCodec(kinds.isEmpty() ? Codecs.TEXT : EnumCodec.of(kinds)))
            .or(
                "latency",
                LatencyThreshold.class.getAnnotation(About.class).value(),
                check -> WindowedThreshold.unscoped(check) instanceof LatencyThreshold,
                new LatencyThresholdCodec())
            .or("outcomes", OperationOutcomeThreshold.class, new OutcomeThresholdCodec())
            .or("gauge", GaugeThreshold.class, new GaugeThresholdCodec())
            .or(
                Counted.FACTS.key(),
                "A limit on the number of facts of one type that nodes report.",
                facts::writes,
                facts)
            .or(
                Counted.MESSAGES.key(),
                "A limit on the number of messages of one type that are sent.",
                messages::writes,
                messages)
            .or(
                "messagesPerOperation",
                MessagesPerOperation.class,
                ThresholdCodecs.NUMBER.as(
                    MessagesPerOperation::new, MessagesPerOperation::threshold))
            .or(
                "timeToDetect",
                TimeToDetect.class,
                ThresholdCodecs.DURATION.as(TimeToDetect::new, TimeToDetect::threshold))
            .or(
                "timeToRecover",
                TimeToRecover.class,
                ThresholdCodecs.DURATION.as(TimeToRecover::new, TimeToRecover::threshold))
            .or(
                "requestsLost",
                RequestsLost.class,
                ThresholdCodecs.NUMBER.as(RequestsLost::new, RequestsLost::threshold))
            .or(
                ErrorBudgetThreshold.KEY,
                ErrorBudgetThreshold.class,
                ThresholdCodecs.SHARE.as(
                    ErrorBudgetThreshold::new, ErrorBudgetThreshold::threshold))
            .or(
                "executedTwice",
                ExecutedTwice.class,
                ThresholdCodecs.NUMBER.as(ExecutedTwice::new, ExecutedTwice::threshold))
            .or(
                "writesLost",
                WritesLost.class,
                ThresholdCodecs.NUMBER.as(WritesLost::new, WritesLost::threshold));
    for (MetricThresholdAlias alias : MetricThresholdAlias.installed()) {
      gates =
          gates.or(
              alias.key(),
              alias.about(),
              check ->
                  check instanceof MetricThreshold gate && gate.alias().equals(Optional.of(alias)),
              new MetricThresholdAliasCodec(alias).as(gate -> gate, MetricThreshold.class::cast));
    }
    return gates.or(
        MetricThresholdCodec.KEY,
        MetricThreshold.class.getAnnotation(About.class).value(),
        check -> check instanceof MetricThreshold gate && gate.alias().isEmpty(),
        new MetricThresholdCodec().as(gate -> gate, MetricThreshold.class::cast));
  }
}
