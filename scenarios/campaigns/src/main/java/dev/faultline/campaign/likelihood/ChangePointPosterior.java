package dev.faultline.campaign.likelihood;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The posterior distribution of the event at which the share of failing forks rises, for
 * probabilistic bisection (Horstein, 1963). The model has one rise between two unknown shares. It
 * only decides where to sample, so a run that does not fit it costs forks, but no wrong result.
 *
 * <p>Events are numbered from the start of the searched interval. A rise at event {@code i} means
 * that forks after {@code i - 1} have the lower share, and forks after {@code i} the higher one.
 */
final class ChangePointPosterior {
  /** The shares of the model. None is 0 or 1, so that no single fork rules an event out. */
  private static final List<Share> SHARES =
      Stream.of(0.02, 0.2, 0.4, 0.6, 0.8, 0.99)
          .map(share -> new Share(StrictMath.log(share), StrictMath.log(1 - share)))
          .toList();

  private record Share(double logOfFailing, double logOfPassing) {
    double likelihood(double failures, double passes) {
      return StrictMath.exp(failures * logOfFailing + passes * logOfPassing);
    }
  }

  private final double[] prior;
  private final double[] failed;
  private final double[] passed;
  private final double[] weights;
  private double total;
  private double allFailed;
  private double allPassed;

  /** Starts from a weight for each event; that of event 0 must be 0, and some other positive. */
  ChangePointPosterior(double[] prior) {
    this.prior = prior.clone();
    this.failed = new double[prior.length];
    this.passed = new double[prior.length];
    this.weights = prior.clone();
    this.total = Arrays.stream(prior).sum();
  }

  /** Adds the outcomes of forks after an event. */
  void observe(int event, double failures, double passes) {
    failed[event] += failures;
    passed[event] += passes;
    allFailed += failures;
    allPassed += passes;
    double failedBefore = 0;
    double passedBefore = 0;
    double likelihood = 0;
    total = 0;
    for (int i = 1; i < weights.length; i++) {
      if (i == 1 || failed[i - 1] + passed[i - 1] > 0) {
        failedBefore += failed[i - 1];
        passedBefore += passed[i - 1];
        likelihood =
            likelihood(
                failedBefore, passedBefore, allFailed - failedBefore, allPassed - passedBefore);
      }
      weights[i] = prior[i] * likelihood;
      total += weights[i];
    }
  }

  /** Sums over all pairs of a lower share before the rise and a higher one after it. */
  private static double likelihood(
      double failedBefore, double passedBefore, double failedAfter, double passedAfter) {
    double sum = 0;
    double lower = 0;
    for (Share share : SHARES) {
      sum += lower * share.likelihood(failedAfter, passedAfter);
      lower += share.likelihood(failedBefore, passedBefore);
    }
    return sum;
  }

  /** Returns the event for which a rise at or before it has the probability nearest to this one. */
  int quantile(double probability) {
    double sum = 0;
    int event = 0;
    while (event + 1 < weights.length && sum + weights[event + 1] / 2 < probability * total) {
      sum += weights[++event];
    }
    return event;
  }

  /** Returns the most probable event. */
  int mode() {
    int mode = 0;
    for (int i = 1; i < weights.length; i++) {
      mode = weights[i] > weights[mode] ? i : mode;
    }
    return mode;
  }

  double probability(int event) {
    return weights[event] / total;
  }
}
