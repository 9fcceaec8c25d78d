package dev.faultline.reports.story;

import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the steps of an {@link Episode}: one short sentence for the nodes that acted alike. */
final class EpisodeDescriber {
  /** More steps are no longer read at a glance, and their arrows hide each other. */
  static final int MAX_STEPS = 16;

  private static final int MAX_FAULTS = 4;

  /** Actions that share a sentence, and later ones that only repeat them. */
  private record Group(List<EpisodeAction> actions, List<EpisodeAction> repetitions) {
    EpisodeAction first() {
      return actions.getFirst();
    }
  }

  private final ExplanationInput account;
  private final Recording recording;
  private final RecordedOperations operations;
  private final Episode episode;
  private final EpisodeSentences sentences;

  EpisodeDescriber(RunIndex run, Episode episode) {
    this.account = run.account();
    this.recording = account.recording();
    this.operations = run.operations();
    this.episode = episode;
    this.sentences = new EpisodeSentences(run, episode);
  }

  Story story(String headline) {
    List<Group> all = groups(/* isCoarse= */ false);
    if (all.size() > MAX_STEPS) {
      new EpisodeNarrower(recording, account.clients(), episode).narrow();
      all = groups(/* isCoarse= */ false);
    }
    all = all.size() > MAX_STEPS ? groups(/* isCoarse= */ true) : all;
    List<Group> shown = withinLimit(all);
    List<Story.Step> steps = new ArrayList<>();
    NavigableSet<Long> events = new TreeSet<>();
    for (Group group : shown) {
      steps.add(sentences.of(group.actions(), group.repetitions()));
      group.actions().stream()
          .flatMap(EpisodeAction::allSteps)
          .forEach(step -> addWithSender(events, step));
    }
    episode.keyFacts.stream()
        .filter(fact -> recording.step(fact.event()).isEmpty())
        .map(sentences::of)
        .forEach(steps::add);
    episode.operations.stream()
        .filter(each ->
            recording.ending(each.id()) == 0 || !events.contains(recording.ending(each.id())))
        .forEach(each ->
            steps.add(
                new Story.Step(
                    each.completed(),
                    List.of(),
                    each.client() + " " + operations.ending(each),
                    false)));
    List<FaultSpan> allFaults = faults(events, steps);
    List<FaultSpan> faults = allFaults.stream().limit(MAX_FAULTS).toList();
    long until = steps.stream().mapToLong(Story.Step::time).max().orElse(0);
    faults.forEach(
        fault -> steps.add(step(fault, fault.equals(episode.fault) ? Long.MAX_VALUE : until + 1)));
    steps.sort(
        Comparator.comparingLong(Story.Step::time)
            .thenComparingLong(
                step -> step.events().isEmpty() ? Long.MAX_VALUE : step.events().getFirst()));
    String note = omissions(all.size() - shown.size(), allFaults.size() - faults.size());
    return new Story(Story.Opening.MOMENT, headline, note, "", steps, picture(events, faults));
  }

  private String omissions(int steps, int faults) {
    List<String> notes = new ArrayList<>();
    if (steps > 0) {
      notes.add(NumberFormats.count(steps, "step") + " in between omitted.");
    }
    if (faults > 0) {
      notes.add(NumberFormats.count(faults, "further fault") + " in this period omitted.");
    }
    if (episode.hasMoreRepetitions) {
      notes.add("Earlier repetitions are not counted.");
    }
    long last = recording.timeOf(recording.events());
    if (recording.isPastWindow()
        && ((episode.fault != null && episode.fault.spent() + KeyFacts.REACTION_NANOS > last)
            || episode.operations.stream().anyMatch(each -> each.completed() > last))) {
      notes.add("Events after " + NumberFormats.moment(last) + " were not recorded.");
    }
    return String.join(" ", notes);
  }

  private void addWithSender(NavigableSet<Long> events, Step step) {
    events.add(step.event());
    if (step.kind() == EventKind.MESSAGE
        && !episode.context.contains(step.event())
        && recording.step(step.cause()).isPresent()) {
      events.add(step.cause());
    }
  }

  /**
   * Groups the receivers of one broadcast that reacted alike. A coarse grouping also joins those
   * whose facts differ only in their values.
   */
  private List<Group> groups(boolean isCoarse) {
    List<Group> groups = new ArrayList<>();
    Map<List<?>, Group> open = new HashMap<>();
    Map<List<?>, Group> repeatable = new HashMap<>();
    for (EpisodeAction action : new EpisodeActionFinder(account, operations, episode).actions()) {
      List<?> repeated =
          List.of(
              action.node(),
              action.partners(),
              action.behaviour(),
              action.subjectsAmong(episode.subjects),
              sentences.fates(action));
      Group original =
          sentences.isOfOperation(action) || isKey(action) ? null : repeatable.get(repeated);
      if (original != null
          && action.facts.stream().allMatch(fact -> fact.fact() instanceof Candidacy)) {
        original.repetitions().add(action);
        continue;
      }
      List<?> key = keyOf(action, isCoarse);
      Group group = open.get(key);
      if (group == null
          || isLate(action, group.first())
          || group.actions().stream().anyMatch(each -> each.node().equals(action.node()))) {
        group = new Group(new ArrayList<>(), new ArrayList<>());
        open.put(key, group);
        groups.add(group);
      }
      group.actions().add(isKey(action) ? 0 : group.actions().size(), action);
      repeatable.put(repeated, group);
    }
    return groups;
  }

  private List<?> keyOf(EpisodeAction action, boolean isCoarse) {
    if (sentences.isOfOperation(action)) {
      return List.of(action.first().event());
    }
    if (episode.context.contains(action.first().event())) {
      return action.behaviour();
    }
    return List.of(
        action.behaviour(),
        sentences.origin(action),
        isCoarse ? List.of() : sentences.factWords(action));
  }

  /** A node that acts much later, as after a pause, gets a sentence of its own. */
  private boolean isLate(EpisodeAction action, EpisodeAction first) {
    long transit =
        first.first().kind() == EventKind.MESSAGE
            ? first.first().time() - recording.timeOf(first.first().cause())
            : 0;
    return action.first().time() - first.first().time()
        > EpisodeAction.SAME_STEP_NANOS + 3 * transit;
  }

  private boolean isKey(EpisodeAction action) {
    return action.facts.stream().anyMatch(episode.keyFacts::contains);
  }

  /** Omits steps from the middle, first those without a fact, but none that the story is about. */
  private List<Group> withinLimit(List<Group> all) {
    Comparator<Integer> byNeed =
        Comparator.comparing((Integer i) ->
                all.get(i).actions().stream()
                    .anyMatch(each -> isKey(each) || sentences.isOfOperation(each)))
            .thenComparing(i -> !all.get(i).first().facts.isEmpty())
            .thenComparingInt(i -> Math.abs(2 * i - all.size()));
    return IntStream.range(0, all.size())
        .boxed()
        .sorted(byNeed.reversed())
        .limit(MAX_STEPS)
        .sorted()
        .map(all::get)
        .toList();
  }

  /** Returns the story's own fault, and those that hit its nodes while it took place. */
  private List<FaultSpan> faults(NavigableSet<Long> events, List<Story.Step> steps) {
    LongSummaryStatistics times = steps.stream().mapToLong(Story.Step::time).summaryStatistics();
    Set<NodeId> nodes = new HashSet<>(new DiagramNodeOrder(account, events).nodes());
    nodes.addAll(sentences.receiversOfLostMessages());
    Stream<FaultSpan> others =
        account.faults().stream()
            .filter(fault ->
                fault.hasActed()
                    && fault.from() <= times.getMax()
                    && fault.spent() >= times.getMin())
            .filter(fault ->
                fault.nodes().isEmpty() || fault.nodes().stream().anyMatch(nodes::contains))
            .filter(fault ->
                fault.kind() != FaultKind.DROP || !sentences.receiversOfLostMessages().isEmpty());
    // The occurrences of a rule that drops messages overlap, and would all read the same.
    Set<String> drops = new HashSet<>();
    return Stream.concat(Stream.ofNullable(episode.fault), others)
        .distinct()
        .filter(fault -> fault.kind() != FaultKind.DROP || drops.add(fault.title()))
        .toList();
  }

  private Story.Step step(FaultSpan fault, long until) {
    long event = FaultStartEventFinder.of(recording, fault);
    return new Story.Step(
        fault.from(),
        event == 0 ? List.of() : List.of(event),
        new FaultDescriber(account, fault, until).text(),
        false);
  }

  private Story.Picture picture(NavigableSet<Long> events, List<FaultSpan> faults) {
    Set<NodeId> nodes = new TreeSet<>(new DiagramNodeOrder(account, events).nodes());
    nodes.addAll(sentences.receiversOfLostMessages());
    Set<NodeId> clients = account.clients();
    DiagramNodeOrder order = new DiagramNodeOrder(account, List.of());
    nodes.stream()
        .sorted(Comparator.comparing(node -> !clients.contains(node)))
        .forEach(order::add);
    List<Story.Bar> bars =
        account.result().hasHistory()
            ? episode.operations.stream().map(each -> new Story.Bar(each, false)).toList()
            : List.of();
    return Story.Picture.of(events, events.isEmpty() ? List.of() : order.lanes(faults), faults)
        .with(bars, List.of());
  }
}
