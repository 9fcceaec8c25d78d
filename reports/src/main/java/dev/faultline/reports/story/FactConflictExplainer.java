package dev.faultline.reports.story;

import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Lied;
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
 * Explains a violation in which reported facts contradict each other. It shows the causal chain of
 * each fact, and other facts about the same subject, such as a log entry, and their {@link
 * CausalSlice}. It does not show the full causal past, which would be nearly the whole run.
 */
final class FactConflictExplainer {
  /** An invariant's claims select the facts that matter, which leaves less for the slice to say. */
  private static final int MAX_SLICE_BESIDE_CLAIMS = 7;

  private final ExplanationInput account;
  private final Recording recording;
  private final Violation violation;
  private final ViolationSubject subject;
  private final List<Sighting> evidence;
  private final SortedSet<Long> chain = new TreeSet<>();
  private final SortedSet<Long> events = new TreeSet<>();

  FactConflictExplainer(ExplanationInput account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.subject = new ViolationSubject(account, violation);
    this.evidence = subject.evidence();
  }

  Story story() {
    List<Reported> about = subject.facts(knownFacts());
    gatherEvents(about);
    long from = events.isEmpty() ? 0 : recording.timeOf(events.first());
    long since = about.isEmpty() ? from : about.getFirst().time();
    CausalSlice slice =
        new CausalSlice(
            account,
            new Criterion(
                evidence.stream().map(Sighting::event).toList(),
                about.stream().map(Reported::event).toList(),
                evidence.stream().map(Sighting::fact).toList(),
                List.of(),
                since,
                violation.time()),
            subject.isNamed() ? MAX_SLICE_BESIDE_CLAIMS : CausalSlice.MAX_SENTENCES);
    SortedSet<Long> shown = slice.events();
    shown.addAll(events);
    RelevantFaultSelector relevant = slice.faults(shown, from, since);
    SliceDescriber describer = new SliceDescriber(slice);
    FactDescriber facts = describer.facts();
    List<Story.Step> steps =
        describer.mergedWith(sentences(about, relevant, slice, facts), relevant);
    events.addAll(shown);
    return new Story(
        Story.Opening.FACTS,
        facts.headline(violation),
        account.reason(violation.check()),
        "",
        steps,
        Picture.of(account, events, relevant.faults())
            .with(subject.name(), DiagramFactLabels.of(subject, about, facts::words)));
  }

  /** Returns the recorded facts, preceded by evidence that is older than the recording. */
  private List<Reported> knownFacts() {
    if (recording.skippedFacts() == 0) {
      return recording.facts();
    }
    Stream<Reported> older =
        evidence.stream()
            .filter(seen -> recording.step(seen.event()).isEmpty())
            .sorted(Comparator.comparingLong(Sighting::event))
            .map(seen -> new Reported(seen.event(), seen.time(), seen.node(), seen.fact()));
    return Stream.concat(older, recording.facts().stream()).toList();
  }

  /**
   * Collects the events to show: the causal chain of each fact in the violation's evidence, and the
   * other given facts with their direct causes. Events that are older than the recording are left
   * out.
   */
  private void gatherEvents(List<Reported> about) {
    for (Sighting seen : evidence) {
      chain.addAll(CausalChainWalker.of(recording, seen.event()));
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

  private List<MergedSentence> sentences(
      List<Reported> about,
      RelevantFaultSelector relevant,
      CausalSlice slice,
      FactDescriber facts) {
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector(facts::words);
    about.forEach(
        fact -> builder.fact(fact, subject.value(fact).orElse(""), priority(fact, about)));
    leaders(about).forEach(fact -> builder.fact(fact, Priority.LEADER));
    evidence.stream()
        .flatMap(seen -> lieBefore(seen).stream())
        .distinct()
        .forEach(fact -> builder.fact(fact, Priority.CAUSE));
    Set<FaultSpan> causes = new HashSet<>();
    relevant.faults().stream()
        .filter(fault -> priority(fault, about) == Priority.FAULT && slice.showsRestartAfter(fault))
        .forEach(causes::add);
    relevant.faults().stream()
        .filter(this::pausesChain)
        .max(Comparator.comparingLong(fault -> fault.to() - fault.from()))
        .ifPresent(pause -> {
          causes.add(pause);
          describeConclusion(pause, about, builder);
        });
    relevant.describe(
        builder, fault -> causes.contains(fault) ? Priority.CAUSE : priority(fault, about));
    return builder.selected();
  }

  private void describeConclusion(
      FaultSpan pause, List<Reported> about, ExplanationSentenceSelector builder) {
    List<Reported> same = PauseConsequenceFinder.conclusion(recording, pause);
    if (same.isEmpty() || about.contains(same.getFirst())) {
      return;
    }
    same.forEach(fact -> events.add(fact.event()));
    builder.equalFacts(same, Priority.CAUSE);
  }

  /** Returns whether the fault paused a node in the middle of the violation's causal chain. */
  private boolean pausesChain(FaultSpan fault) {
    List<Long> times =
        chain.stream()
            .flatMap(event -> recording.step(event).stream())
            .filter(step -> !step.isFault() && fault.nodes().contains(step.node()))
            .map(Step::time)
            .toList();
    return fault.kind() == FaultKind.PAUSE
        && times.stream().anyMatch(time -> time <= fault.from())
        && times.stream().anyMatch(time -> time >= fault.to());
  }

  private Priority priority(FaultSpan fault, List<Reported> about) {
    if (fault.kind() == FaultKind.TRAITOR) {
      return Priority.CAUSE;
    }
    return RestartTimeFinder.areNeededAfter(fault) && isFollowedByActivity(fault, about)
        ? Priority.SUBJECT
        : Priority.FAULT;
  }

  private Priority priority(Reported fact, List<Reported> about) {
    if (subject.isEvidence(fact)) {
      return Priority.CULPRIT;
    }
    // The state that a node recovers explains its next action, even if no other fact has that
    // value.
    boolean matters =
        isRestart(fact)
            ? actsAfter(fact.node(), fact.time(), about)
            : !subject.hasUndisputedValue(fact);
    return matters ? Priority.SUBJECT : Priority.CONTEXT;
  }

  private boolean isRestart(Reported fact) {
    return recording.step(fact.event()).filter(step -> step.kind() == EventKind.START).isPresent();
  }

  private boolean isFollowedByActivity(FaultSpan fault, List<Reported> about) {
    return fault.nodes().stream().anyMatch(node -> actsAfter(node, fault.from(), about));
  }

  /**
   * Returns whether a node reported a relevant fact after the given time. A restarted server
   * belongs in the explanation only if it did more than restart.
   */
  private boolean actsAfter(NodeId node, long time, List<Reported> about) {
    return about.stream()
        .filter(fact -> fact.node().equals(node) && fact.time() > time)
        .anyMatch(fact -> subject.isEvidence(fact) || !isRestart(fact));
  }

  /** Returns the leader elections in the causal chain that are not among {@code included}. */
  private List<Reported> leaders(List<Reported> included) {
    return recording.facts().stream()
        .filter(fact ->
            fact.fact() instanceof Leadership
                && chain.contains(fact.event())
                && !included.contains(fact))
        .toList();
  }

  /**
   * Returns the last lie whose delivery to a fact's node is shown. An omission has no delivery, so
   * the fallback is the last lie to that node, unless it might concern another subject.
   */
  private Optional<Reported> lieBefore(Sighting seen) {
    long first = events.isEmpty() ? seen.event() : events.first();
    List<Reported> newestFirst =
        recording.facts().reversed().stream()
            .filter(fact -> fact.fact() instanceof Lied lied && lied.to().equals(seen.node()))
            .filter(fact -> fact.event() >= first && fact.event() < seen.event())
            .toList();
    Set<Long> causes = causesAt(seen.node());
    return newestFirst.stream()
        .filter(lie -> causes.contains(lie.event()))
        .findFirst()
        .or(() ->
            newestFirst.stream()
                .findFirst()
                .filter(lie -> subject.isOnlyOneActiveAt(lie.event(), recording.facts())));
  }

  /** Returns the causes of a node's shown events; for a late message, the event that delayed it. */
  private Set<Long> causesAt(NodeId node) {
    return events.stream()
        .flatMap(event -> recording.step(event).stream())
        .filter(step -> step.node().equals(node))
        .flatMap(step -> recording.step(step.cause()).stream())
        .map(cause -> cause.type().equals(Lied.LATE_SEND) ? cause.cause() : cause.event())
        .collect(Collectors.toSet());
  }
}
