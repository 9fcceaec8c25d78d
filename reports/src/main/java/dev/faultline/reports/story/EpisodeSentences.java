package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the actions of an {@link Episode}, briefly and in full. */
final class EpisodeSentences {
  private static final int MAX_FACTS = 2;
  private static final int MAX_FULL_FACTS = 6;
  private static final int MAX_MESSAGE_TYPES = 3;

  private final ExplanationInput account;
  private final Recording recording;
  private final SentMessageIndex sent;
  private final RecordedOperations operations;
  private final MessageLabeler labeler;
  private final SubjectIndex subjects;
  private final Episode episode;
  private final ContentFormatter formatter = new ContentFormatter(any -> false);
  private final Set<NodeId> receiversOfLostMessages = new TreeSet<>();

  EpisodeSentences(RunIndex run, Episode episode) {
    this.account = run.account();
    this.recording = account.recording();
    this.sent = run.sent();
    this.operations = run.operations();
    this.labeler = run.labeler();
    this.subjects = run.subjects();
    this.episode = episode;
  }

  /** Describes a fact whose event was not kept. */
  Story.Step of(Reported fact) {
    return new Story.Step(
        fact.time(), List.of(), fact.node() + " " + formatter.fact(fact.fact()), false);
  }

  /** Describes the first action, for all nodes that did the same. */
  Story.Step of(List<EpisodeAction> actions, List<EpisodeAction> repetitions) {
    EpisodeAction first = actions.getFirst();
    List<EpisodeAction> same =
        actions.stream().filter(each -> factWords(each).equals(factWords(first))).toList();
    List<NodeId> others =
        actions.stream().filter(each -> !same.contains(each)).map(EpisodeAction::node).toList();
    actions.stream()
        .flatMap(each -> each.sent.stream())
        .filter(each -> sent.loss(each).isPresent())
        .forEach(each -> receiversOfLostMessages.add(each.to()));
    String end =
        (others.isEmpty() ? "" : "; likewise " + NodeListFormatter.joined(others))
            + repeated(repetitions, actions.size());
    List<Long> events =
        actions.stream().flatMap(each -> each.steps.stream()).map(Step::event).sorted().toList();

    return new Story.Step(
        recording.timeOf(events.getFirst()),
        events,
        sentence(same, /* isBrief= */ false) + end,
        false,
        sentence(same, /* isBrief= */ true) + end,
        0);
  }

  /** Counts the repetitions of the node that has the most, and says who if not all nodes repeat. */
  private static String repeated(List<EpisodeAction> repetitions, int nodes) {
    Map<NodeId, Long> counts =
        repetitions.stream()
            .collect(
                Collectors.groupingBy(EpisodeAction::node, TreeMap::new, Collectors.counting()));
    if (counts.isEmpty()) {
      return "";
    }
    long most = Collections.max(counts.values());
    String times =
        (counts.size() > 1 ? "up to " : "") + NumberFormats.count(most) + " more times until ";
    return "; "
        + (counts.size() < nodes ? NodeListFormatter.joined(counts.keySet()) + " " : "")
        + (most == 1 ? "once more at " : times)
        + NumberFormats.moment(repetitions.getLast().first().time());
  }

  private String sentence(List<EpisodeAction> actions, boolean isBrief) {
    EpisodeAction action = actions.getFirst();
    String s = actions.size() == 1 ? "s" : "";
    List<String> effects = new ArrayList<>(isBrief ? factWords(action) : allFactWords(action));
    if (actions.size() > 1 && !effects.isEmpty()) {
      effects.set(0, "each " + effects.getFirst());
    }
    ended(action).map(operations::ending).ifPresent(effects::add);
    List<Sending> messages = actions.stream().flatMap(each -> each.sent.stream()).toList();
    // The diagram names the messages that follow a fact, but cannot say why one was lost.
    if (!isBrief
        || effects.isEmpty()
        || messages.stream().anyMatch(each -> sent.loss(each).isPresent())) {
      sends(messages, isBrief).forEach(words -> effects.add("send" + s + " " + words));
    }
    String nodes =
        NodeListFormatter.joined(actions.stream().map(EpisodeAction::node).sorted().toList());
    return nodes
        + " "
        + trigger(actions, s, isBrief)
        + (effects.isEmpty() ? "" : ": " + String.join("; ", effects));
  }

  private String trigger(List<EpisodeAction> actions, String s, boolean isBrief) {
    EpisodeAction action = actions.getFirst();
    Step step = action.first();
    Optional<Operation> begun = begun(action);
    if (begun.isPresent()) {
      return "begins " + account.request(begun.get());
    }
    return switch (step.kind()) {
      case MESSAGE -> {
        List<NodeId> senders =
            actions.stream()
                .flatMap(EpisodeAction::allSteps)
                .filter(each -> each.kind() == EventKind.MESSAGE)
                .map(Step::peer)
                .filter(Objects::nonNull)
                .sorted()
                .toList();
        yield "get"
            + s
            + " "
            + (isBrief
                ? labeler.of(step.type(), step.content()) + otherSubject(step)
                : formatter.message(step.type(), step.content()))
            + " from "
            + NodeListFormatter.joined(senders);
      }
      case START ->
          (step.time() > 0
                      && recording.starts().stream()
                          .anyMatch(each ->
                              each.node().equals(step.node()) && each.event() < step.event())
                  ? "restart"
                  : "start")
              + s;
      case TIMER ->
          NodeEventDescriber.signal(step).orElse("run" + s + " the timer '" + step.type() + "'");
      case SYNC -> "complete" + s + " a sync";
      case OPERATION -> "begin" + s + " " + step.type();
      case SYNC_FAILED, FAULT, FAULT_END -> NodeEventDescriber.of(step);
    };
  }

  /** A message about another transaction may make a node act on this one. */
  private String otherSubject(Step message) {
    return Optional.ofNullable(message.content())
        .flatMap(subjects::in)
        .filter(subject -> !episode.subjects.isEmpty() && !episode.subjects.contains(subject))
        .map(subject -> " for " + ContentFormatter.name(subject))
        .orElse("");
  }

  private Stream<String> sends(List<Sending> messages, boolean isBrief) {
    return messages.stream()
        .collect(
            Collectors.groupingBy(
                each -> labeler.of(each.type(), each.content()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .limit(MAX_MESSAGE_TYPES)
        .map(ofType -> {
          Sending first = ofType.getFirst();
          boolean areEqual =
              ofType.stream().allMatch(each -> each.content().equals(first.content()));
          return (!isBrief && areEqual
                  ? formatter.message(first.type(), first.content())
                  : labeler.of(first.type(), first.content()))
              + ofType.stream()
                  .collect(
                      Collectors.groupingBy(
                          each -> fateAt(each.to(), ofType),
                          TreeMap::new,
                          Collectors.mapping(Sending::to, Collectors.toCollection(TreeSet::new))))
                  .entrySet()
                  .stream()
                  .map(each -> " to " + receivers(each.getValue(), ofType) + each.getKey())
                  .collect(Collectors.joining(", and"));
        });
  }

  private static String receivers(Set<NodeId> nodes, List<Sending> messages) {
    Set<NodeId> senders = messages.stream().map(Sending::from).collect(Collectors.toSet());
    if (!nodes.containsAll(senders)
        || messages.stream().anyMatch(each -> each.from().equals(each.to()))) {
      return NodeListFormatter.joined(nodes);
    }
    List<NodeId> others = nodes.stream().filter(node -> !senders.contains(node)).toList();
    return "each other" + (others.isEmpty() ? "" : " and " + NodeListFormatter.joined(others));
  }

  /** Says what became of the messages to one node, which several senders may have sent. */
  private String fateAt(NodeId receiver, List<Sending> messages) {
    List<String> fates =
        messages.stream()
            .filter(each -> each.to().equals(receiver))
            .map(this::fate)
            .distinct()
            .toList();
    return fates.size() == 1 ? fates.getFirst() : " (some lost)";
  }

  private String fate(Sending sending) {
    return sent.loss(sending).map(ContentFormatter::loss).orElse("");
  }

  /** Returns what became of an action's messages, without duplicates. */
  List<String> fates(EpisodeAction action) {
    return action.sent.stream().map(this::fate).distinct().sorted().toList();
  }

  /** Returns the facts that the story is about, or else the last ones. */
  List<String> factWords(EpisodeAction action) {
    List<Reported> key = action.facts.stream().filter(episode.keyFacts::contains).toList();
    List<String> words =
        (key.isEmpty() ? action.facts : key)
            .stream().map(fact -> formatter.fact(fact.fact())).distinct().toList();
    return words.subList(Math.max(0, words.size() - MAX_FACTS), words.size());
  }

  private List<String> allFactWords(EpisodeAction action) {
    return action.facts.stream()
        .map(fact -> formatter.fact(fact.fact()))
        .distinct()
        .limit(MAX_FULL_FACTS)
        .toList();
  }

  /** Returns a value that is equal for the receivers of one broadcast, and for equal timers. */
  Object origin(EpisodeAction action) {
    return action.first().kind() == EventKind.MESSAGE
        ? action.first().cause()
        : action.first().type();
  }

  boolean isOfOperation(EpisodeAction action) {
    return begun(action).or(() -> ended(action)).isPresent();
  }

  private Optional<Operation> begun(EpisodeAction action) {
    return episode.operations.stream()
        .filter(each -> recording.beginning(each.id()) == action.first().event())
        .findFirst();
  }

  private Optional<Operation> ended(EpisodeAction action) {
    return episode.operations.stream()
        .filter(each -> recording.ending(each.id()) == action.first().event())
        .findFirst();
  }

  /** Returns the nodes that missed a message of the sentences so far. */
  Set<NodeId> receiversOfLostMessages() {
    return receiversOfLostMessages;
  }
}
