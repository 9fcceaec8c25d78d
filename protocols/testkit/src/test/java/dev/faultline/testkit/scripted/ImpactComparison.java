package dev.faultline.testkit.scripted;

import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.testkit.scripted.Findings.Figure;
import dev.faultline.testkit.scripted.Findings.Grade;
import dev.faultline.testkit.scripted.Incident.Symptom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Compares {@code recover} and {@code lost} of each fault with its incident. */
final class ImpactComparison {
  private final GroundTruth truth;
  private final Script script;
  private final Findings findings;

  /** For each incident, the times at which the clients may see it end. */
  private final List<Interval> ends;

  ImpactComparison(GroundTruth truth, Findings findings) {
    this.truth = truth;
    this.script = truth.script();
    this.findings = findings;
    this.ends = indices().mapToObj(this::end).toList();
  }

  private IntStream indices() {
    return IntStream.range(0, script.incidents().size());
  }

  private Incident incident(int index) {
    return script.incidents().get(index);
  }

  private Interval end(int index) {
    Incident incident = incident(index);
    long end = incident.period().to();
    if (incident.symptom() == Symptom.NONE) {
      return new Interval(incident.start(), incident.start());
    }
    Interval gap = truth.gapAtEnd(incident.subject(), end);
    if (!incident.isOutage()) {
      gap = gap.widenedBy(truth.longestGapBetweenHarmed(index));
    }
    long backlog = truth.endOfBacklog(index);
    return backlog == end
        ? gap
        : new Interval(
            gap.from(), Math.max(gap.to(), truth.gapAtEnd(incident.subject(), backlog).to()));
  }

  /** Returns the time in which the fault is active, or operations show its incident. */
  private Interval extent(int index) {
    Incident incident = incident(index);
    long end = Math.max(ends.get(index).to(), incident.fault().map(Interval::to).orElse(0L));
    return new Interval(incident.start(), end);
  }

  /** Returns an incident and those that overlap it, directly or through others. */
  private List<Integer> overlapping(int index) {
    List<Integer> group = new ArrayList<>(List.of(index));
    for (int i = 0; i < group.size(); i++) {
      Interval extent = extent(group.get(i));
      indices()
          .filter(other -> !group.contains(other) && extent(other).overlaps(extent))
          .forEach(group::add);
    }
    return group;
  }

  /** Without a stated objective, slow successes need no recovery, unless they are an outage. */
  private boolean needsRecovery(int index, ScriptedOperation operation) {
    boolean slowCounts = script.objective().isPresent() || incident(index).isOutage();
    return slowCounts ? truth.isHarmed(operation) : operation.isLost();
  }

  /** An incident must show if it harms enough operations, beyond the errors of the background. */
  private boolean mustShow(int index) {
    Interval period = incident(index).period();
    long background =
        truth
            .operations()
            .filter(each -> each.isLost() && each.causes() == 0 && period.contains(each.sent()))
            .count();
    return truth.affectedBy(index).filter(each -> needsRecovery(index, each)).count()
        >= GroundTruth.ENOUGH_OPERATIONS + background;
  }

  private boolean mayShow(int index) {
    Incident incident = incident(index);
    return switch (incident.symptom()) {
      case NONE -> false;
      case DELAY ->
          script.objective().isPresent()
              || truth
                  .operations()
                  .anyMatch(each ->
                      each.isLost()
                          && each.error().isEmpty()
                          && extent(index).contains(each.scheduled()));
      default -> truth.affectedBy(index).findAny().isPresent();
    };
  }

  void compare(int index, FaultImpact impact) {
    List<Integer> group = overlapping(index);
    compareRecovery(index, group, impact);
    compareLost(index, group, impact);
  }

  /** An incident adds nothing if another one harms the same clients for all of its time. */
  private boolean isHidden(int index, List<Integer> group) {
    Interval period = incident(index).period();
    return group.stream()
        .filter(other -> other != index && mayShow(other))
        .anyMatch(
            other -> extent(other).contains(period.from()) && extent(other).to() >= period.to());
  }

  private void compareRecovery(int index, List<Integer> group, FaultImpact impact) {
    TimeSinceFault recover = impact.recover();
    boolean mayShow = group.stream().anyMatch(this::mayShow);
    if (recover.kind() == TimeSinceFault.Kind.NO_DIP
        || recover.kind() == TimeSinceFault.Kind.UNTOLD) {
      if (mustShow(index) && !isHidden(index, group)) {
        findings.mismatch(Figure.RECOVER, Grade.MISSED, "incident " + index + ": " + recover);
      } else if (mayShow(index)) {
        findings.notMeasurable(Figure.RECOVER);
      } else {
        findings.right(Figure.RECOVER);
      }
      return;
    }
    long end =
        recover.kind() == TimeSinceFault.Kind.NEVER
            ? script.duration()
            : incident(index).start() + recover.nanos();
    String actual = "incident " + index + ": " + recover.kind() + " at " + end / 1e9;
    if (!mayShow) {
      findings.mismatch(Figure.RECOVER, Grade.FALSE, actual);
      return;
    }
    boolean isLowerBound = recover.kind() == TimeSinceFault.Kind.CUT_SHORT;
    boolean isAlone = group.size() == 1;
    Interval expected =
        new Interval(
            isAlone || (mustShow(index) && !isLowerBound)
                ? earliestEnd(index, group)
                : incident(index).start(),
            group.stream().mapToLong(each -> ends.get(each).to()).max().orElseThrow());
    findings.check(
        Figure.RECOVER,
        (expected.allows(end) || expected.allows(end + unobservedFault(index)))
            && !(isLowerBound && isAlone),
        () -> actual + ", expected " + expected);
  }

  /**
   * Returns the length of a fault that harmed no operation while it was active, or else 0. No
   * client can tell its incident from one that its end caused, such as a failback.
   */
  private long unobservedFault(int index) {
    Interval fault = incident(index).fault().orElseThrow();
    boolean isObserved =
        truth
            .affectedBy(index)
            .anyMatch(each -> truth.isHarmed(each) && each.scheduled() < fault.to());
    return isObserved ? 0 : fault.length();
  }

  /** An error rate or slowdown that ends during an outage cannot be seen from its start on. */
  private long earliestEnd(int index, List<Integer> group) {
    Interval end = ends.get(index);
    long tolerance = incident(index).period().to() - end.from();
    return group.stream()
        .filter(other -> !incident(index).isOutage() && incident(other).isOutage())
        .filter(other -> extent(other).overlaps(end))
        .mapToLong(other -> incident(other).period().from() - tolerance)
        .reduce(end.from(), Math::min);
  }

  private void compareLost(int index, List<Integer> group, FaultImpact impact) {
    Incident incident = incident(index);
    // Losses after the fault has ended are its own only if they show, and no other fault follows.
    boolean countsAll = group.size() == 1 && mustShow(index);
    long until = countsAll ? script.duration() : incident.fault().orElseThrow().to();
    long own =
        truth
            .affectedBy(index)
            .filter(each -> each.isLost() || truth.isOverdue(each))
            .filter(each -> new Interval(incident.start(), until).contains(each.scheduled()))
            .count();
    long over = group.stream().mapToLong(each -> extent(each).to()).max().orElseThrow();
    // The figure is defined on the reported period, whose end may be rounded up to a second.
    long end = Math.clamp(impact.until(), over, over + 1_000_000_000);
    long all =
        truth
            .operations()
            .filter(each ->
                !each.succeeded() && each.ended() >= incident.start() && each.scheduled() <= end)
            .count();
    // Some of its losses would have occurred anyway, as background errors or in another incident.
    long operations =
        truth
            .operations()
            .filter(each -> new Interval(incident.start(), end).contains(each.scheduled()))
            .count();
    double anyway =
        script.backgroundErrors() * (double) own
            + 4 * Math.sqrt(script.backgroundErrors() * (double) operations);
    long least = group.size() == 1 ? own - (long) Math.ceil(anyway) : 0;
    findings.checkRange(Figure.LOST, "lost of incident " + index, impact.lost(), least, all);
  }
}
