package dev.faultline.protocols.generals.system;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.AttackOrRetreat;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the agreements that begin after the warm-up and before the recovery phase. */
final class AgreementMetricCollector implements MetricCollector {
  private static final Metric AGREEMENTS =
      new Metric("agreements", "agreements that every general finished", MetricUnit.COUNT);
  private static final Metric MESSAGES =
      new Metric("messagesPerAgreement", "messages per agreement, before lies", MetricUnit.RATIO);
  private static final Metric OVERRULED =
      new Metric("overruled", "results other than the proposal", MetricUnit.SHARE);

  private final int generals;
  private final long from;
  private final long until;

  // Neither map is iterated.
  private final Map<AgreementId, Tally> unfinished = new HashMap<>();
  private final Map<AgreementId, AttackOrRetreat> unanswered = new HashMap<>();
  private long agreements;
  private long messages;
  private long results;
  private long overruled;

  private static final class Tally {
    private int decisions;
    private long messages;
  }

  AgreementMetricCollector(int generals, long from, long until) {
    this.generals = generals;
    this.from = from;
    this.until = until;
  }

  @Override
  public List<Metric> metrics() {
    return List.of(AGREEMENTS, MESSAGES, OVERRULED);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Proposed proposed && time >= from && time < until) {
      unfinished.put(proposed.id(), new Tally());
      unanswered.put(proposed.id(), proposed.order());
    } else if (fact instanceof Decided decided && unfinished.containsKey(decided.id())) {
      Tally tally = unfinished.get(decided.id());
      tally.messages += decided.messages();
      if (++tally.decisions == generals) {
        unfinished.remove(decided.id());
        agreements++;
        messages += tally.messages;
      }
    } else if (fact instanceof Learned learned && unanswered.containsKey(learned.id())) {
      results++;
      overruled += unanswered.remove(learned.id()) == learned.order() ? 0 : 1;
    }
  }

  @Override
  public Measurements measure(long end) {
    return new Measurements(
        List.of(
            AGREEMENTS.exactly(agreements),
            MESSAGES.ratio(messages, agreements, "no agreement was finished by every general"),
            OVERRULED.ratio(overruled, results, "no client learned a result")),
        List.of());
  }
}
