package dev.faultline.scenario;

import dev.faultline.check.Validation;
import dev.faultline.metrics.AvailabilityThreshold;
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
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.OneOfForm;
import dev.faultline.values.About;
import java.util.List;

/**
 * What is measured can be held to a limit. A kind of limit is a record that judges runs and says
 * what it is about; here it gets its key, and the form of what stands under that.
 */
final class Limits {
  private Limits() {}

  static OneOfForm<Validation> forms() {
    return forms(List.of());
  }

  /** Where the kinds of operation are known. */
  static OneOfForm<Validation> forms(List<String> kinds) {
    return OneOfForm.<Validation>of("a limit such as { latency: { p99: \"< 800ms\" } }")
        .or(
            "availability",
            AvailabilityThreshold.class.getAnnotation(About.class).value(),
            check -> ScopedThreshold.unscoped(check) instanceof AvailabilityThreshold,
            new AvailabilityForm(kinds.isEmpty() ? Forms.TEXT : EnumForm.of(kinds)))
        .or(
            "latency",
            LatencyThreshold.class.getAnnotation(About.class).value(),
            check -> ScopedThreshold.unscoped(check) instanceof LatencyThreshold,
            new LatencyForm())
        .or("outcomes", OutcomeThreshold.class, new OutcomesForm())
        .or("gauge", LevelThreshold.class, new LevelForm())
        .or(
            "messagesPerOperation",
            MessagesPerOperation.class,
            ThresholdForms.NUMBER.as(MessagesPerOperation::new, MessagesPerOperation::threshold))
        .or(
            "timeToDetect",
            TimeToDetect.class,
            ThresholdForms.DURATION.as(TimeToDetect::new, TimeToDetect::threshold))
        .or(
            "timeToRecover",
            TimeToRecover.class,
            ThresholdForms.DURATION.as(TimeToRecover::new, TimeToRecover::threshold))
        .or(
            "requestsLost",
            RequestsLost.class,
            ThresholdForms.NUMBER.as(RequestsLost::new, RequestsLost::threshold))
        .or(
            "executedTwice",
            ExecutedTwice.class,
            ThresholdForms.NUMBER.as(ExecutedTwice::new, ExecutedTwice::threshold))
        .or(
            "writesLost",
            WritesLost.class,
            ThresholdForms.NUMBER.as(WritesLost::new, WritesLost::threshold));
  }
}
