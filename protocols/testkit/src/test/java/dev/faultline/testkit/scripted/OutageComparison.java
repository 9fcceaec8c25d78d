package dev.faultline.testkit.scripted;

import dev.faultline.servicelevel.OperationSubject;
import dev.faultline.servicelevel.OutageResolution;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.testkit.scripted.Findings.Figure;
import dev.faultline.testkit.scripted.Findings.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the reported outages with the scripted ones, in both directions. */
final class OutageComparison {
  private final GroundTruth truth;
  private final Script script;
  private final ServiceLevels levels;
  private final Findings findings;
  private final List<Integer> scripted;

  OutageComparison(GroundTruth truth, ServiceLevels levels, Findings findings) {
    this.truth = truth;
    this.script = truth.script();
    this.levels = levels;
    this.findings = findings;
    this.scripted =
        IntStream.range(0, script.incidents().size())
            .filter(index -> incident(index).isOutage())
            .boxed()
            .toList();
  }

  void compare() {
    scripted.forEach(this::checkIsReported);
    levels.outages().forEach(this::checkIsScripted);
  }

  private Incident incident(int index) {
    return script.incidents().get(index);
  }

  /** Outages that overlap may be reported in parts, each under a subject that includes this one. */
  private void checkIsReported(int index) {
    Incident outage = incident(index);
    List<SubjectOutage> reported =
        levels.outages().stream()
            .filter(each -> periodOf(each).overlaps(outage.period()) && includes(each, index))
            .toList();
    List<Interval> unreported =
        reported.isEmpty() ? List.of(outage.period()) : unreportedParts(outage, reported);
    boolean overlapsAnother =
        scripted.stream()
            .anyMatch(other ->
                other != index
                    && reported.stream()
                        .anyMatch(each -> periodOf(each).overlaps(incident(other).period())));
    if (unreported.isEmpty()) {
      findings.right(Figure.OUTAGE);
    } else if ((reported.isEmpty() || overlapsAnother)
        && unreported.stream().noneMatch(part -> isMeasurable(index, part))) {
      findings.notMeasurable(Figure.OUTAGE);
    } else {
      findings.mismatch(
          Figure.OUTAGE,
          reported.isEmpty() ? Grade.MISSED : Grade.WRONG,
          "%s of incident %d; %s; %s"
              .formatted(
                  unreported, index, levels.resolution().orElseThrow(), words(levels.outages())));
    }
  }

  /** Returns the parts of an outage that are missing by more than an arrival gap. */
  private List<Interval> unreportedParts(Incident outage, List<SubjectOutage> reported) {
    List<Interval> parts = new ArrayList<>();
    long end = outage.period().to();
    long covered = outage.period().from();
    for (SubjectOutage part : reported) {
      if (part.from() > truth.gapAtStart(outage.subject(), covered).to()) {
        parts.add(new Interval(covered, part.from()));
      }
      covered = Math.max(covered, part.to());
    }
    if (covered < truth.gapAtEnd(outage.subject(), end).from()) {
      parts.add(new Interval(covered, end));
    }
    return parts;
  }

  private boolean isMeasurable(int index, Interval part) {
    OutageResolution resolution = levels.resolution().orElseThrow();
    long limit = incident(index).subject().isAll() ? resolution.total() : resolution.partial();
    long harmed =
        exposedTo(index).filter(each -> truth.isHarmed(each) && part.contains(each.sent())).count();
    // Successes that were sent before the start still arrive for one response time.
    long visible = part.length() - truth.responseTime(part);
    return harmed >= GroundTruth.ENOUGH_OPERATIONS || visible > limit;
  }

  /** Returns whether a reported subject includes all the operations that an incident harmed. */
  private boolean includes(SubjectOutage reported, int index) {
    List<ScriptedOperation> exposed = exposedTo(index).toList();
    return (reported.subject().isAll()
            || exposed.stream().anyMatch(each -> each.request().belongsTo(reported.subject())))
        && exposed.stream()
            .filter(truth::isHarmed)
            .allMatch(each -> each.request().belongsTo(reported.subject()));
  }

  /** Includes the operations that another incident affected first. */
  private Stream<ScriptedOperation> exposedTo(int index) {
    Incident outage = incident(index);
    return truth
        .operations(outage.subject())
        .filter(each -> outage.period().contains(each.sent()) || each.isAffectedBy(index));
  }

  private void checkIsScripted(SubjectOutage reported) {
    Interval period = periodOf(reported);
    List<Integer> causes =
        scripted.stream()
            .filter(index ->
                new Interval(incident(index).period().from(), truth.endOfBacklog(index))
                    .overlaps(period))
            .toList();
    if (causes.isEmpty()) {
      findings.mismatch(Figure.OUTAGE, Grade.FALSE, words(List.of(reported)));
      return;
    }
    checkSubject(reported, causes);
    checkShare(reported);
    Interval inside = period.widenedBy(-truth.responseTime(period));
    boolean hasSuccess =
        truth
            .operations(reported.subject())
            .anyMatch(each -> each.succeeded() && inside.contains(each.ended()));
    boolean isOver =
        truth
            .operations(reported.subject())
            .anyMatch(each ->
                each.succeeded()
                    && each.ended() >= period.to()
                    && each.ended() < script.duration());
    findings.check(
        Figure.OUTAGE,
        !hasSuccess
            && reported.isOver() == isOver
            && (hasScriptedBounds(reported) || isOfBlockedClients(reported, causes)),
        () -> (hasSuccess ? "a success in " : "the bounds of ") + words(List.of(reported)));
  }

  /** A part of an overlap may also start where another outage ends, or end where one starts. */
  private boolean hasScriptedBounds(SubjectOutage reported) {
    OperationSubject subject = reported.subject();
    List<Interval> periods = scripted.stream().map(index -> incident(index).period()).toList();
    List<SubjectOutage> others = levels.outages();
    boolean startIsRight =
        periods.stream()
                .anyMatch(each -> truth.gapAtStart(subject, each.from()).allows(reported.from()))
            || others.stream().anyMatch(other -> other.to() == reported.from());
    boolean endIsRight =
        periods.stream().anyMatch(each -> truth.gapAtEnd(subject, each.to()).allows(reported.to()))
            || others.stream().anyMatch(other -> other.from() == reported.to());
    return startIsRight && endIsRight;
  }

  /**
   * While an outage occupies all the clients of a subject, its operations wait for them in vain:
   * that is an outage too, although the system would have served them.
   */
  private boolean isOfBlockedClients(SubjectOutage reported, List<Integer> causes) {
    Interval period = periodOf(reported);
    Interval inside = period.widenedBy(-truth.responseTime(period));
    Script.Load load = script.load();
    long middle = period.from() + period.length() / 2;
    Optional<String> place = reported.subject().place();
    boolean areBlocked =
        load.loop() == Script.Loop.CLOSED
            ? truth
                    .operations(new OperationSubject(Optional.empty(), Optional.empty(), place))
                    .filter(each ->
                        each.causes() != 0 && each.sent() <= middle && each.ended() > middle)
                    .count()
                == (long) load.clients()
                    * load.open().most()
                    / (place.isPresent() ? script.regions() : 1)
            : truth
                .operations(reported.subject())
                .anyMatch(each -> each.queueTime() > 0 && inside.contains(each.scheduled()));
    return areBlocked
        && causes.stream().anyMatch(index -> incident(index).symptom() != Incident.Symptom.ERROR);
  }

  /** A subject is too narrow if it leaves out harmed operations, and too wide if one succeeded. */
  private void checkSubject(SubjectOutage reported, List<Integer> causes) {
    findings.check(
        Figure.OUTAGE_SUBJECT,
        causes.stream().anyMatch(index -> includes(reported, index))
            || isOfBlockedClients(reported, causes),
        () -> words(List.of(reported)) + " among " + words(levels.outages()));
  }

  private void checkShare(SubjectOutage reported) {
    double share = truth.share(reported.subject());
    long sample = truth.operations().filter(each -> each.wasSent() && each.causes() == 0).count();
    double error = 0.01 + 4 * Math.sqrt(share * (1 - share) / (double) Math.max(1, sample));
    String name = "the share of " + reported.subject().name();
    findings.checkRange(Figure.OUTAGE_SHARE, name, reported.share(), share - error, share + error);
  }

  private static Interval periodOf(SubjectOutage outage) {
    return new Interval(outage.from(), outage.to());
  }

  private static String words(List<SubjectOutage> outages) {
    return outages.stream()
        .map(each -> each.subject().name() + " " + periodOf(each) + " lost " + each.lost())
        .toList()
        .toString();
  }
}
