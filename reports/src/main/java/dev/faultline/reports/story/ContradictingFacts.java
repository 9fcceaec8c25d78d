package dev.faultline.reports.story;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The story of facts that contradict each other: what led to each of them, link by link, and what
 * else was reported of the same subject. All that may have had an influence would be nearly the
 * whole run.
 */
final class ContradictingFacts {
  private final Account account;
  private final Recording recording;
  private final Violation violation;
  private final Subject subject;
  private final SortedSet<Long> chain = new TreeSet<>();
  private final SortedSet<Long> events = new TreeSet<>();

  ContradictingFacts(Account account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.subject = new Subject(account, violation);
  }

  Story story() {
    List<Reported> about = subject.facts(knownFacts());
    gatherEvents(about);
    Cast cast = new Cast(account, events);
    long from = events.isEmpty() ? violation.time() : recording.timeOf(events.first());
    long since = about.isEmpty() ? from : about.getFirst().time();
    Impact impact = new Impact(account, cast.nodes(), from, since, violation.time());
    return new Story(
        Story.Opening.FACTS,
        Headline.of(violation.message()),
        account.rule(violation.check()).map(Invariant::reason).orElse(""),
        "",
        steps(about, impact),
        Picture.of(events, cast.lanes(impact.faults()), impact.faults())
            .with(subject.name(), Marks.of(subject, about)));
  }

  /** Evidence may be older than what was recorded. */
  private List<Reported> knownFacts() {
    if (recording.skippedFacts() == 0) {
      return recording.facts();
    }
    Stream<Reported> older =
        violation.evidence().stream()
            .filter(seen -> recording.step(seen.event()).isEmpty())
            .sorted(Comparator.comparingLong(Sighting::event))
            .map(seen -> new Reported(seen.event(), seen.time(), seen.node(), seen.fact()));
    return Stream.concat(older, recording.facts().stream()).toList();
  }

  /**
   * What led to each piece of evidence, and what else was said, each with its direct cause, as far
   * as the recording goes back.
   */
  private void gatherEvents(List<Reported> about) {
    for (Sighting seen : violation.evidence()) {
      chain.addAll(Causes.of(recording, seen.event()));
    }
    events.addAll(chain);
    for (Reported fact : about) {
      events.add(fact.event());
      recording
          .step(fact.event())
          .filter(step -> step.cause() > 0)
          .ifPresent(step -> events.add(step.cause()));
    }
    events.removeIf(event -> recording.step(event).isEmpty());
  }

  private List<Story.Step> steps(List<Reported> about, Impact impact) {
    Telling telling = new Telling();
    about.forEach(fact -> telling.fact(fact, weight(fact, about)));
    leaders(about).forEach(fact -> telling.fact(fact, Weight.LEADER));
    impact.tell(telling, fault -> Restarts.areNeededAfter(fault) && isFollowedByActs(fault, about));
    if (impact.faults().stream().noneMatch(fault -> fault.kind().equals("duplicate"))) {
      Interference.secondArrivals(recording, step -> chain.contains(step.event()))
          .forEach(again ->
              telling.add(again.time(), again.event(), List.of(), again.text(), Weight.SUBJECT));
    }
    return telling.steps();
  }

  private Weight weight(Reported fact, List<Reported> about) {
    if (subject.isEvidence(fact)) {
      return Weight.CULPRIT;
    }
    return isRestart(fact) && !actsAfter(fact.node(), fact.time(), about)
        ? Weight.CONTEXT
        : Weight.SUBJECT;
  }

  private boolean isRestart(Reported fact) {
    return recording.step(fact.event()).filter(step -> step.kind() == EventKind.START).isPresent();
  }

  private boolean isFollowedByActs(FaultSpan fault, List<Reported> about) {
    return fault.nodes().stream().anyMatch(node -> actsAfter(node, fault.from(), about));
  }

  /** A server that stopped and started again belongs to the story for what it did afterwards. */
  private boolean actsAfter(NodeId node, long time, List<Reported> about) {
    return about.stream()
        .filter(fact -> fact.node().equals(node) && fact.time() > time)
        .anyMatch(fact -> subject.isEvidence(fact) || !isRestart(fact));
  }

  /** Who led is worth telling where it led to the violation. */
  private List<Reported> leaders(List<Reported> told) {
    return recording.facts().stream()
        .filter(fact ->
            fact.fact() instanceof Leadership
                && chain.contains(fact.event())
                && !told.contains(fact))
        .toList();
  }
}
