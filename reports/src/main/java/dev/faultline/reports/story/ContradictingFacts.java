package dev.faultline.reports.story;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
    Set<Long> senders = about.stream().map(Reported::event).collect(Collectors.toSet());
    Optional<UnsyncedReply> unsynced = UnsyncedReply.first(account, senders, violation.time());
    unsynced.ifPresent(reply -> events.add(reply.arrival().event()));
    Cast cast = new Cast(account, events);
    long from = events.isEmpty() ? violation.time() : recording.timeOf(events.first());
    long since = about.isEmpty() ? from : about.getFirst().time();
    Impact impact = new Impact(account, cast.nodes(), from, since, violation.time());
    List<Story.Step> steps = steps(about, unsynced, impact);
    return new Story(
        Story.Opening.FACTS,
        Headline.of(violation.message()),
        account.rule(violation.check()).map(Invariant::reason).orElse(""),
        "",
        steps,
        Picture.of(events, new Cast(account, events).lanes(impact.faults()), impact.faults())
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

  private List<Story.Step> steps(
      List<Reported> about, Optional<UnsyncedReply> unsynced, Impact impact) {
    Telling telling = new Telling();
    about.forEach(fact -> telling.fact(fact, subject.value(fact).orElse(""), weight(fact, about)));
    leaders(about).forEach(fact -> telling.fact(fact, Weight.LEADER));
    Set<FaultSpan> causes = new HashSet<>();
    unsynced.ifPresent(reply -> {
      causes.add(reply.crash());
      telling.add(
          reply.arrival().time(), reply.arrival().event(), List.of(), reply.text(), Weight.CAUSE);
    });
    impact.faults().stream()
        .filter(this::pausesChain)
        .max(Comparator.comparingLong(fault -> fault.to() - fault.from()))
        .ifPresent(pause -> {
          causes.add(pause);
          tellConclusion(pause, about, telling);
        });
    impact.tell(telling, fault -> causes.contains(fault) ? Weight.CAUSE : weight(fault, about));
    if (impact.faults().stream().noneMatch(fault -> fault.kind().equals("duplicate"))) {
      Interference.secondArrivals(recording, step -> chain.contains(step.event()))
          .forEach(again ->
              telling.add(again.time(), again.event(), List.of(), again.text(), Weight.SUBJECT));
    }
    return telling.steps();
  }

  private void tellConclusion(FaultSpan pause, List<Reported> about, Telling telling) {
    List<Reported> same = Absence.conclusion(recording, pause);
    if (same.isEmpty() || about.contains(same.getFirst())) {
      return;
    }
    Reported first = same.getFirst();
    events.add(first.event());
    List<NodeId> who = same.stream().map(Reported::node).toList();
    telling.add(first.time(), first.event(), who, first.fact().inWords(), Weight.CAUSE);
  }

  /** Did it pause a node in the middle of what led to the evidence? */
  private boolean pausesChain(FaultSpan fault) {
    List<Long> times =
        chain.stream()
            .flatMap(event -> recording.step(event).stream())
            .filter(step -> !step.isFault() && fault.nodes().contains(step.node()))
            .map(Step::time)
            .toList();
    return fault.kind().equals("pause")
        && times.stream().anyMatch(time -> time <= fault.from())
        && times.stream().anyMatch(time -> time >= fault.to());
  }

  private Weight weight(FaultSpan fault, List<Reported> about) {
    return Restarts.areNeededAfter(fault) && isFollowedByActs(fault, about)
        ? Weight.SUBJECT
        : Weight.FAULT;
  }

  private Weight weight(Reported fact, List<Reported> about) {
    if (subject.isEvidence(fact)) {
      return Weight.CULPRIT;
    }
    return subject.isOfThirdParty(fact)
            || (isRestart(fact) && !actsAfter(fact.node(), fact.time(), about))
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
