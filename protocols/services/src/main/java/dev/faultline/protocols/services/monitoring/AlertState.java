package dev.faultline.protocols.services.monitoring;

import dev.faultline.node.Context;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.config.MonitoringSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.OptionalLong;

/** Whether one rule is inactive, pending or firing, after Prometheus' {@code alerting.go}. */
final class AlertState {

  private final Context<?> context;
  private final AlertingRule rule;
  private final long lagNanos;
  private OptionalLong activeSince = OptionalLong.empty();
  private OptionalLong absentSince = OptionalLong.empty();
  private boolean isFiring;

  AlertState(Context<?> context, AlertingRule rule, MonitoringSpec spec) {
    this.context = context;
    this.rule = rule;
    // An incident leaves the shortest window that long after its end; "for" adds nothing then.
    this.lagNanos =
        rule.windows().stream()
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO)
            .plus(spec.scrapeInterval())
            .plus(spec.evaluationInterval())
            .toNanos();
  }

  void evaluate(boolean holds) {
    long now = context.nanoTime();
    if (holds) {
      absentSince = OptionalLong.empty();
      activeSince = OptionalLong.of(activeSince.orElse(now));
      if (!isFiring && now - activeSince.getAsLong() >= rule.pendingFor().toNanos()) {
        isFiring = true;
        context.report(new ServicesFact.AlertFired(rule.name(), rule.pages(), lagNanos));
      }
      return;
    }
    absentSince = OptionalLong.of(absentSince.orElse(now));
    if (isFiring && now - absentSince.getAsLong() >= rule.keepFiringFor().toNanos()) {
      isFiring = false;
      context.report(new ServicesFact.AlertResolved(rule.name(), rule.pages(), lagNanos));
    }
    if (!isFiring) {
      activeSince = OptionalLong.empty();
    }
  }

  AlertingRule rule() {
    return rule;
  }

  boolean isFiring() {
    return isFiring;
  }
}
