package dev.faultline.reports.story;

import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Happening.Told;
import dev.faultline.recording.Recording;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Divides the events of an {@link Episode} into the actions of its nodes. */
final class EpisodeActionFinder {
  private final Recording recording;
  private final RecordedOperations operations;
  private final Episode episode;
  private final Set<Long> delivered = new HashSet<>();
  private final Set<String> deliveredTypes = new HashSet<>();

  /** The events that set a timer of the story, as a server does when it begins to work. */
  private final Set<Long> startedTimers = new HashSet<>();

  private final Set<NodeId> clients;
  private final Set<NodeId> otherClients;
  private final boolean isElection;

  EpisodeActionFinder(ExplanationInput account, RecordedOperations operations, Episode episode) {
    this.operations = operations;
    this.recording = account.recording();
    this.clients = account.clients();
    this.otherClients = new HashSet<>(clients);
    this.isElection =
        episode.keyFacts.stream()
            .map(Reported::fact)
            .anyMatch(fact -> fact instanceof Leadership || fact instanceof Candidacy);
    this.episode = episode;
    steps()
        .filter(step -> step.kind() == EventKind.MESSAGE)
        .forEach(step -> {
          delivered.add(step.message());
          deliveredTypes.add(step.type());
        });
    steps()
        .filter(step -> step.kind() == EventKind.TIMER)
        .forEach(step -> startedTimers.add(step.cause()));
    episode.operations.forEach(operation -> otherClients.remove(operation.client()));
  }

  private Stream<Step> steps() {
    return episode.events.stream()
        .flatMap(event -> recording.step(event).stream())
        .filter(step -> !step.isFault());
  }

  /** Returns the actions in order. A message without an effect joins the next of its type. */
  List<EpisodeAction> actions() {
    List<EpisodeAction> actions = new ArrayList<>();
    Map<List<?>, List<Step>> silent = new HashMap<>();
    for (EpisodeAction action : withSyncs()) {
      Step first = action.first();
      List<?> key = List.of(first.node(), first.type());
      if (action.hasEffect()
          || action.steps.stream().map(Step::event).anyMatch(episode.required::contains)
          || first.kind() == EventKind.START
          || startedTimers.contains(first.event())) {
        List<Step> before = Objects.requireNonNullElse(silent.remove(key), List.of());
        // A vote that was refused is no part of a quorum.
        before.stream()
            .filter(each ->
                MessageLabeler.flags(each.content()).equals(MessageLabeler.flags(first.content())))
            .forEach(action.earlier::add);
        actions.add(action);
      } else if (first.kind() == EventKind.MESSAGE) {
        silent.computeIfAbsent(key, any -> new ArrayList<>()).add(first);
      }
    }
    return actions;
  }

  private List<EpisodeAction> withSyncs() {
    List<EpisodeAction> actions = new ArrayList<>();
    // One sync serves several handlers, but has only the first as its cause.
    Map<NodeId, EpisodeAction> unanswered = new HashMap<>();
    Map<Long, EpisodeAction> byEvent = new HashMap<>();
    for (Step step : steps().toList()) {
      EpisodeAction action =
          step.kind() == EventKind.SYNC
              ? byEvent.getOrDefault(step.cause(), unanswered.get(step.node()))
              : null;
      if (action == null || step.time() - action.first().time() > EpisodeAction.SAME_STEP_NANOS) {
        action = new EpisodeAction(step);
        actions.add(action);
      } else {
        action.steps.add(step);
      }
      addEffects(action, step);
      if (action.sent.isEmpty()) {
        unanswered.put(step.node(), action);
      } else {
        unanswered.remove(step.node());
      }
      byEvent.put(step.event(), action);
    }
    return actions;
  }

  private void addEffects(EpisodeAction action, Step step) {
    List<Reported> facts = new ArrayList<>();
    for (Happening happening : recording.after(step.event())) {
      if (happening instanceof Sending sending
          && sending.event() == step.event()
          && belongs(sending, step)) {
        action.sent.add(sending);
      } else if (happening instanceof Told(Reported fact)
          && fact.event() == step.event()
          && (!(fact.fact() instanceof Level) || episode.keyFacts.contains(fact))) {
        facts.add(fact);
      }
    }
    List<Reported> own = facts.stream().filter(this::belongs).toList();
    action.facts.addAll(
        own.isEmpty() && !facts.isEmpty() && !clients.contains(step.node())
            ? representative(facts).stream().toList()
            : own);
  }

  /** Returns one of a handler's facts, unless the story could tell that they are about others. */
  private Optional<Reported> representative(List<Reported> facts) {
    if (!episode.subjects.isEmpty() || episode.followsValue) {
      return Optional.empty();
    }
    // A voter reports its vote last, after the new term.
    return isElection
        ? Optional.of(facts.getLast())
        : Optional.of(facts.getFirst())
            .filter(fact -> episode.keyFacts.isEmpty() && !isOfOtherOperation(fact));
  }

  /** Returns whether a fact names another client, or an operation that is not the story's own. */
  private boolean isOfOtherOperation(Reported fact) {
    if (episode.operations.stream()
        .anyMatch(each ->
            ContentWalker.contains(fact.fact(), otherClients::contains)
                || operations.isOfOtherWrite(fact.fact(), each))) {
      return true;
    }
    return episode.operations.stream()
        .map(each -> each.operation().getClass().getNestHost())
        .anyMatch(service ->
            ContentWalker.contains(
                fact.fact(),
                part -> part.getClass().getNestHost() == service && !(part instanceof Fact)));
  }

  private boolean belongs(Sending sending, Step sender) {
    if (episode.context.contains(sender.event())) {
      return false;
    }
    if (delivered.contains(sending.message()) || isAboutSubject(sending.content())) {
      return true;
    }
    boolean isOfClient =
        episode.operations.stream()
            .anyMatch(each ->
                each.client().equals(sender.node())
                    && recording.ending(each.id()) != sender.event()
                    && !operations.isOfOtherWrite(sending.content(), each));
    boolean isOfOwnClient =
        clients.contains(sender.node()) && !otherClients.contains(sender.node());
    if (isOfOwnClient || !episode.subjects.isEmpty() || otherClients.contains(sending.to())) {
      return isOfClient;
    }
    return episode.followsValue
        ? hasOwnValue(sending.content())
        : deliveredTypes.contains(sending.type()) || delivered.isEmpty();
  }

  private boolean belongs(Reported fact) {
    return episode.keyFacts.contains(fact)
        || isAboutSubject(fact.fact())
        || (episode.followsValue && hasOwnValue(fact.fact()));
  }

  private boolean hasOwnValue(Object content) {
    return episode.operations.stream().anyMatch(each -> operations.isIn(content, each));
  }

  private boolean isAboutSubject(Object content) {
    return episode.subjects.stream().anyMatch(subject -> SubjectIndex.isAbout(content, subject));
  }
}
