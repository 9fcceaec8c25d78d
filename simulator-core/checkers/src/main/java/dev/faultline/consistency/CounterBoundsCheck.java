package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.consistency.CounterHistory.Range;
import dev.faultline.consistency.CounterHistory.Reading;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a counter by bounds on its values, which do not tell which increments they include. With
 * steps of one, the bounds are exact for read-your-writes, and for monotonic reads if it only
 * grows.
 */
record CounterBoundsCheck(UntypedModelAdapter specification, CounterHistory counter) {
  ConsistencyVerdict check(ConsistencyModel model) {
    Optional<Finding> finding =
        switch (model) {
          case READ_YOUR_WRITES -> missedOwnIncrement();
          case MONOTONIC_READS -> regression(model);
          case CAUSAL -> missedOwnIncrement().or(() -> regression(model));
          default -> Optional.empty();
        };
    boolean exact =
        counter.hasUnitSteps()
            && (model == READ_YOUR_WRITES || (model == MONOTONIC_READS && counter.onlyGrows()));
    return finding
        .map(ConsistencyVerdict::violation)
        .orElse(
            exact
                ? ConsistencyVerdict.passed()
                : ConsistencyVerdict.undecided(
                    "the value of a counter does not tell which increments it includes"));
  }

  private Optional<Finding> missedOwnIncrement() {
    Range all = counter.range(event -> true);
    Map<Integer, Range> own = new HashMap<>();
    for (CounterHistory.Entry entry : counter.increments) {
      own.merge(entry.event().session(), Range.of(entry.amount()), Range::plus);
    }
    for (Reading read : counter.reads) {
      Range others = all.without(own.getOrDefault(read.event().session(), Range.ZERO));
      if (!others.contains(read.value() - read.ownSum())) {
        AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(specification);
        if (read.lastOwn() != null) {
          finding.session(read.lastOwn(), read.event());
        }
        return Optional.of(
            finding.build(
                AnomalyType.of(READ_YOUR_WRITES),
                1,
                finding.phrase(read.event())
                    + ", although its session had added "
                    + read.ownSum()
                    + " and the others added between "
                    + others.min()
                    + " and "
                    + others.max()));
      }
    }
    return Optional.empty();
  }

  /** Finds a read below the session's previous one, plus its increments since then if causal. */
  private Optional<Finding> regression(ConsistencyModel model) {
    if (!counter.onlyGrows()) {
      return Optional.empty();
    }
    Map<Integer, Reading> latest = new HashMap<>();
    for (Reading read : counter.reads) {
      Reading previous = latest.put(read.event().session(), read);
      long added = previous != null && model == CAUSAL ? read.ownSum() - previous.ownSum() : 0;
      if (previous != null && read.value() < previous.value() + added) {
        AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(specification);
        finding.session(previous.event(), read.event());
        return Optional.of(
            finding.build(
                AnomalyType.of(model),
                1,
                finding.phrase(previous.event())
                    + " and then "
                    + finding.phrase(read.event())
                    + ", although the counter only grows"
                    + (added == 0 ? "" : " and their session added " + added + " meanwhile")));
      }
    }
    return Optional.empty();
  }
}
