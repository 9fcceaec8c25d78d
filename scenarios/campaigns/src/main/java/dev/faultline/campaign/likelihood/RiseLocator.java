package dev.faultline.campaign.likelihood;

import dev.faultline.random.Decision;
import dev.faultline.random.EventFork;
import dev.faultline.reports.page.Likelihood.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Proposes the event at which the share rises between two points, from probes of one fork each. A
 * probe's event depends on earlier outcomes, so probes are part of no reported share.
 */
final class RiseLocator {
  private static final int MAX_PROBES = 80;

  /** The posterior probability at which an event is proposed. */
  private static final double CONFIDENCE = 0.8;

  /** The most forks that an end counts as: the share near the rise may be quite different. */
  private static final double END_WEIGHT = 4;

  /** The quantiles that a round probes. More would run in parallel, but tell less for each fork. */
  private static final List<Double> QUANTILES = List.of(1.0 / 3, 2.0 / 3);

  /** About this many events before the violation are equally probable in the prior. */
  private static final int LATE_EVENTS = 10;

  private static final Set<Decision> FAULT_DECISIONS =
      Set.of(
          Decision.FAULT,
          Decision.STRIKE,
          Decision.TARGET,
          Decision.CRASHED_WRITE,
          Decision.DISK_CORRUPTION);

  private final ForkSampler sampler;
  private final List<EventFork> passing = new ArrayList<>();

  /** Probes have negative salts, and the points of the curve the others. */
  private long salt;

  RiseLocator(ForkSampler sampler) {
    this.sampler = sampler;
  }

  /**
   * Returns the most probable event after {@code from} and up to {@code to}; empty if none of them
   * draws a random value.
   *
   * @param reserve the number of forks that must be left in the budget
   */
  OptionalLong locate(Point from, Point to, int reserve) {
    double[] prior = prior(from.event(), to.event());
    if (Arrays.stream(prior).sum() == 0) {
      return OptionalLong.empty();
    }
    ChangePointPosterior posterior = new ChangePointPosterior(prior);
    for (Point end : List.of(from, to)) {
      posterior.observe(
          (int) (end.event() - from.event()),
          END_WEIGHT * end.share(),
          END_WEIGHT * (1 - end.share()));
    }
    for (int probes = 0; probes < MAX_PROBES; probes += QUANTILES.size()) {
      if (posterior.probability(posterior.mode()) >= CONFIDENCE
          || sampler.remaining() < reserve + QUANTILES.size()
          || !probe(posterior, from.event())) {
        break;
      }
    }
    return OptionalLong.of(from.event() + posterior.mode());
  }

  private boolean probe(ChangePointPosterior posterior, long start) {
    List<EventFork> forks = new ArrayList<>();
    for (double quantile : QUANTILES) {
      forks.add(new EventFork(start + posterior.quantile(quantile), --salt, Optional.empty()));
    }
    Optional<BitSet> failed = sampler.failing(forks.stream().map(List::of).toList());
    for (int i = 0; failed.isPresent() && i < forks.size(); i++) {
      int failures = failed.get().get(i) ? 1 : 0;
      posterior.observe((int) (forks.get(i).after() - start), failures, 1 - failures);
      if (failures == 0) {
        passing.add(forks.get(i));
      }
    }
    return failed.isPresent();
  }

  /**
   * Mixes three distributions in equal parts: all events that draw a value, those that draw one for
   * a fault, and those shortly before the violation. An event without a draw cannot change a share.
   */
  private double[] prior(long from, long to) {
    int size = Math.toIntExact(to - from + 1);
    double[] any = new double[size];
    double[] faults = new double[size];
    double[] late = new double[size];
    long last = sampler.lastEvent();
    for (int i = 1; i < size; i++) {
      List<Decision> drawn = sampler.decisions(from + i);
      if (!drawn.isEmpty()) {
        any[i] = 1;
        faults[i] = Collections.disjoint(drawn, FAULT_DECISIONS) ? 0 : 1;
        late[i] = 1.0 / (last - (from + i) + LATE_EVENTS);
      }
    }
    double[] prior = new double[size];
    for (double[] part : List.of(any, faults, late)) {
      double sum = Arrays.stream(part).sum();
      for (int i = 1; sum > 0 && i < size; i++) {
        prior[i] += part[i] / sum;
      }
    }
    return prior;
  }

  /** Returns the probes that did not fail. */
  List<EventFork> passing() {
    return List.copyOf(passing);
  }
}
