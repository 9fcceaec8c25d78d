package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
import dev.faultline.metrics.FigureThreshold;
import dev.faultline.metrics.GateAlias;
import dev.faultline.metrics.ImpactThreshold.ExecutedTwice;
import dev.faultline.metrics.ImpactThreshold.RequestsLost;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.metrics.ImpactThreshold.TimeToRecover;
import dev.faultline.metrics.ImpactThreshold.WritesLost;
import dev.faultline.metrics.LatencyThreshold;
import dev.faultline.metrics.LevelThreshold;
import dev.faultline.metrics.MessagesPerOperation;
import dev.faultline.metrics.OutcomeThreshold;
import dev.faultline.metrics.ScopedThreshold;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** Assigns a YAML key and a codec to each kind of threshold check. */
final class ThresholdCheckRegistry {
  private ThresholdCheckRegistry() {}

  /** Returns the codec that accepts only these operation kinds; any kind if the list is empty. */
  static OneOfCodec<Validation> codecs(List<String> kinds) {
    OneOfCodec<Validation> gates =
        OneOfCodec.<Validation>of("a limit such as { latency: { p99: \"< 800ms\" } }")
            .or(
                "availability",
                AvailabilityThreshold.class.getAnnotation(About.class).value(),
                check -> ScopedThreshold.unscoped(check) instanceof AvailabilityThreshold,
                new AvailabilityCodec(kinds.isEmpty() ? Codecs.TEXT : EnumCodec.of(kinds)))
            .or(
                "latency",
                LatencyThreshold.class.getAnnotation(About.class).value(),
                check -> ScopedThreshold.unscoped(check) instanceof LatencyThreshold,
                new LatencyCodec())
            .or("outcomes", OutcomeThreshold.class, new OutcomesCodec())
            .or("gauge", LevelThreshold.class, new GaugeThresholdCodec())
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
                "executedTwice",
                ExecutedTwice.class,
                ThresholdCodecs.NUMBER.as(ExecutedTwice::new, ExecutedTwice::threshold))
            .or(
                "writesLost",
                WritesLost.class,
                ThresholdCodecs.NUMBER.as(WritesLost::new, WritesLost::threshold));
    for (GateAlias alias : GateAlias.installed()) {
      gates =
          gates.or(
              alias.key(),
              alias.about(),
              check ->
                  check instanceof FigureThreshold gate && gate.alias().equals(Optional.of(alias)),
              new GateAliasCodec(alias).as(gate -> gate, FigureThreshold.class::cast));
    }
    return gates.or(
        FigureThresholdCodec.KEY,
        FigureThreshold.class.getAnnotation(About.class).value(),
        check -> check instanceof FigureThreshold gate && gate.alias().isEmpty(),
        new FigureThresholdCodec().as(gate -> gate, FigureThreshold.class::cast));
  }
}
