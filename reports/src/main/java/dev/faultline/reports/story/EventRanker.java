package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.reports.story.CausalGraph.Change;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scores how much each event contributes to an explanation. Nearly a whole run is in the causal
 * past of a violation, so being a cause is not enough: an event scores for handling the violation's
 * values, being unusual, being affected by a fault, and setting the state of a deciding node.
 */
final class EventRanker {
  private static final double DECIDING = 5;
  private static final double AFFECTED_BY_FAULT = 3;
  private static final double REGRESSION = 3;
  private static final double TRACKED_VALUE = 2;
  private static final double INPUT_OF_DECISION = 2;
  private static final double UNUSUAL = 1.25;
  private static final double RELATED = 0.75;

  /** The factor from an event's score to its cause's, and from one repetition to the next. */
  private static final double DECAY = 0.5;

  /** The factor for each reason to doubt that an event matters, such as preceding all faults. */
  private static final double DOUBT = 0.6;

  /** With more faults than this, each one's effects count less, unless the scenario is shrunk. */
  static final int FEW_FAULTS = 4;

  /** How many events are taken as related to a crash on each side of it, or to a decision. */
  private static final int NEARBY = 3;

  /** An event this long before the faults and the violation's values is unrelated to them. */
  private static final int DISTANT_EVENTS = 500;

  /** How many hops a value is followed back from a decision. */
  private static final int MAX_HOPS = 8;

  private record Occurrence(NodeId node, @Nullable NodeId peer, Object behaviour, Object reason) {}

  private final CausalGraph graph;
  private final EventNovelty novelty;
  private final TrackedValues values;
  private final Set<NodeId> clients;
  private final boolean isMinimal;
  private final boolean areFew;
  private final double faultWeight;

  // The maps and sets are never iterated.
  private final Map<Long, Double> scores = new HashMap<>();
  private final Map<Occurrence, Integer> occurrences = new HashMap<>();
  private final Set<Long> causes = new HashSet<>();
  private final Set<Long> inputs = new HashSet<>();

  /** The inputs that matter even if they preceded all faults. */
  private final Set<Long> lastInputs = new HashSet<>();

  EventRanker(
      Account account,
      CausalGraph graph,
      EventNovelty novelty,
      TrackedValues values,
      Criterion criterion) {
    this.graph = graph;
    this.novelty = novelty;
    this.values = values;
    this.isMinimal = account.minimal();
    this.clients = account.clients();
    List<FaultSpan> faults =
        account.faults().stream().filter(fault -> fault.from() <= criterion.until()).toList();
    this.areFew = account.minimal() || faults.size() <= FEW_FAULTS;
    this.faultWeight = areFew ? 1 : DOUBT;
    graph.handlers().forEach(this::scoreByItself);
    scoreCrashes();
    for (long event : criterion.deciding()) {
      graph
          .handler(event)
          .ifPresent(deciding -> {
            scoreCauses(deciding);
            scoreInputs(deciding, event == Collections.max(criterion.deciding()));
            scoreOrigin(deciding);
          });
    }
    criterion.related().forEach(event -> add(event, RELATED));
    long mentioned = firstMention(criterion);
    long disturbed =
        faults.stream()
            .filter(fault -> isMinimal || (areFew && !isDistant(fault.to(), mentioned)))
            .mapToLong(FaultSpan::from)
            .findFirst()
            .orElse(mentioned);
    discount(Math.min(disturbed, criterion.from()), mentioned, criterion);
  }

  double score(Handler handler) {
    return scores.getOrDefault(handler.event(), 0.0);
  }

  /** Returns whether an event is a decision or one of its last inputs, even if it is routine. */
  boolean isInput(Handler handler) {
    return inputs.contains(handler.event());
  }

  private void add(long event, double score) {
    scores.merge(event, score, Double::sum);
  }

  private void addInput(Handler handler, double score) {
    add(handler.event(), inputs.add(handler.event()) ? score : score * DECAY);
  }

  private void scoreByItself(Handler handler) {
    double score = TRACKED_VALUE * trackedValue(handler) + REGRESSION * novelty.regression(handler);
    score += UNUSUAL * (novelty.news(handler) + novelty.outputRarity(handler));
    score += UNUSUAL * novelty.rarity(handler) * consequence(handler);
    if (graph.isLate(handler) || graph.isDuplicate(handler)) {
      score += AFFECTED_BY_FAULT * faultWeight * repeated(handler, "late");
    }
    if (handler.changesState() && hasDistinctiveValue(handler)) {
      score += RELATED * repeated(handler, "stored");
    }
    if (graph.losesMessage(handler)) {
      score += RELATED * faultWeight * repeated(handler, "lost");
    }
    for (Reported fact : handler.facts()) {
      values
          .repetition(fact)
          .ifPresent(repetition -> {
            double share = repeated(handler, "repetition");
            add(handler.event(), AFFECTED_BY_FAULT * share);
            add(repetition.first().event(), AFFECTED_BY_FAULT * share);
          });
    }
    add(handler.event(), score);
  }

  /** A timer that changes state is a decision that nobody asked for, such as a timeout. */
  private static double consequence(Handler handler) {
    if (handler.step().kind() == EventKind.TIMER && handler.changesState()) {
      return 2;
    }
    return handler.hasEffect() ? 1 : DECAY;
  }

  private double trackedValue(Handler handler) {
    return values.of(handler).stream()
        .mapToDouble(value -> values.weight(value) * Math.sqrt(repeated(handler, value)))
        .max()
        .orElse(0);
  }

  /** Returns 1 the first time that a node behaves like this for a reason, and less each time. */
  private double repeated(Handler handler, Object reason) {
    Occurrence key =
        new Occurrence(handler.node(), handler.step().peer(), novelty.behaviour(handler), reason);
    return StrictMath.pow(DECAY, occurrences.merge(key, 1, Integer::sum) - 1);
  }

  /**
   * Scores restarts, what follows them or a regression, and the last actions that a crash undid.
   */
  private void scoreCrashes() {
    Map<NodeId, Integer> remaining = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler)) {
        add(handler.event(), handler.hasEffect() ? AFFECTED_BY_FAULT * faultWeight : 0);
        remaining.put(handler.node(), NEARBY);
      } else if (novelty.regression(handler) == 1) {
        remaining.put(handler.node(), NEARBY);
      } else if (handler.changesState() && remaining.merge(handler.node(), -1, Integer::sum) >= 0) {
        add(handler.event(), RELATED * faultWeight);
      }
    }
    Map<NodeId, Integer> seen = new HashMap<>();
    for (Handler handler : graph.handlers().reversed()) {
      if (graph.isRestart(handler)) {
        seen.remove(handler.node());
      } else if (graph.isUnsynced(handler)
          && (seen.merge(handler.node(), 1, Integer::sum) <= NEARBY
              || hasDistinctiveValue(handler))) {
        add(handler.event(), AFFECTED_BY_FAULT * faultWeight * DOUBT);
      }
    }
  }

  private void scoreCauses(Handler deciding) {
    inputs.add(deciding.event());
    double score = DECIDING;
    Optional<Handler> cause = Optional.of(deciding);
    while (cause.isPresent() && score > RELATED) {
      add(cause.get().event(), score);
      causes.add(cause.get().event());
      score *= DECAY;
      // Most timers were set by their previous run.
      cause = cause.filter(each -> each.step().kind() != EventKind.TIMER).flatMap(graph::cause);
    }
  }

  /**
   * Scores what last changed each field of a deciding node. Its view may omit the state that
   * matters, such as a lease, so before the final decision the last message of a few types counts
   * too.
   */
  private void scoreInputs(Handler deciding, boolean isFinal) {
    boolean isLatest = isFinal;
    Set<String> fields = new HashSet<>();
    Set<String> types = new HashSet<>(List.of(deciding.step().type()));
    for (Handler handler : graph.before(deciding)) {
      NodeId peer = handler.step().peer();
      boolean isLast =
          isFinal
              && peer != null
              && !clients.contains(peer)
              && types.size() <= NEARBY
              && types.add(handler.step().type());
      for (Change change : handler.changes()) {
        isLast |= fields.add(change.field());
      }
      if (isLast) {
        if (isLatest) {
          lastInputs.add(handler.event());
          isLatest = false;
        }
        addInput(handler, INPUT_OF_DECISION * (isFinal ? 1 : DOUBT));
      } else if (!handler.changes().isEmpty()) {
        add(handler.event(), RELATED * novelty.outputRarity(handler));
      }
    }
  }

  /** Follows the values of a decision back through the messages that brought them. */
  private void scoreOrigin(Handler deciding) {
    Optional<Handler> origin = origin(deciding);
    origin
        .filter(first -> first.node().equals(deciding.node()))
        .ifPresent(first -> {
          lastInputs.add(first.event());
          add(first.event(), INPUT_OF_DECISION);
        });
    for (int hop = 0; hop < MAX_HOPS && origin.isPresent(); hop++) {
      addInput(origin.get(), INPUT_OF_DECISION * DOUBT);
      origin = origin(origin.get());
    }
  }

  /** Returns the sender of a handler's values, or else the handler in which its node got them. */
  private Optional<Handler> origin(Handler handler) {
    Set<Object> stored = values.distinctive(values.of(handler));
    stored.removeAll(values.in(handler.step().content()));
    List<Handler> arrivals =
        graph.before(handler).stream()
            .filter(each -> !Collections.disjoint(stored, values.of(each)))
            .filter(each -> !Collections.disjoint(stored, values.in(each.step().content())))
            .toList();
    // Later arrivals that changed nothing are retries.
    return arrivals.stream()
        .filter(Handler::changesState)
        .findFirst()
        .or(() -> arrivals.reversed().stream().findFirst())
        .or(() -> graph.cause(handler).filter(cause -> values.isIn(handler.step().content())));
  }

  /** Returns when a value that singles out the violation's subject first occurs. */
  private long firstMention(Criterion criterion) {
    return graph.handlers().stream()
        .filter(handler -> values.of(handler).stream().anyMatch(each -> values.weight(each) == 1))
        .map(handler -> Math.min(handler.step().time(), criterion.from()))
        .findFirst()
        .orElse(criterion.from());
  }

  /** Returns whether many events lie between two virtual times. */
  private boolean isDistant(long earlier, long later) {
    return eventsSince(earlier) - eventsSince(later) > DISTANT_EVENTS;
  }

  private int eventsSince(long time) {
    return BinarySearch.since(time, graph.handlers(), each -> each.step().time()).size();
  }

  private boolean hasDistinctiveValue(Handler handler) {
    return !values.distinctive(values.of(handler)).isEmpty();
  }

  /**
   * Lowers each score once for every reason to doubt that its event matters.
   *
   * @param disturbed when the first relevant fault or operation began
   * @param mentioned when the violation's values first occur
   */
  private void discount(long disturbed, long mentioned, Criterion criterion) {
    Set<Long> past = graph.past(criterion.deciding());
    Set<NodeId> influencing = graph.influencing(criterion.deciding());
    Set<Fact> reported = new HashSet<>();
    for (Handler handler : graph.handlers()) {
      long time = handler.step().time();
      List<Fact> facts = handler.facts().stream().map(Reported::fact).toList();
      boolean isEcho = !facts.isEmpty() && !reported.addAll(facts) && !graph.isRestart(handler);
      boolean isEarly =
          time < disturbed && !graph.isUnsynced(handler) && !lastInputs.contains(handler.event());
      long doubts =
          Stream.of(
                  isEarly,
                  time < mentioned && (isEarly || !isMinimal),
                  !criterion.deciding().isEmpty() && !past.contains(handler.event()),
                  isEcho,
                  isRoutineTimer(handler),
                  clients.contains(handler.node()) && facts.isEmpty(),
                  onlyForwards(handler))
              .filter(doubt -> doubt)
              .count();
      boolean isUnrelated =
          isEarly
              && !isInput(handler)
              && (isEcho || (isDistant(time, disturbed) && !hasDistinctiveValue(handler)));
      // Among many faults, something unusual happens all the time.
      isUnrelated |=
          !areFew
              && time < mentioned
              && !graph.isLate(handler)
              && !causes.contains(handler.event())
              && !lastInputs.contains(handler.event());
      boolean isBystander = !influencing.contains(handler.node()) && !hasDistinctiveValue(handler);
      if (!criterion.deciding().contains(handler.event())) {
        double factor =
            isUnrelated || isBystander || isImplied(handler)
                ? 0
                : StrictMath.pow(DOUBT, (double) doubts);
        scores.put(handler.event(), score(handler) * factor);
      }
    }
  }

  private boolean isRoutineTimer(Handler handler) {
    return handler.step().kind() == EventKind.TIMER
        && !handler.changesState()
        && !hasDistinctiveValue(handler);
  }

  /** Returns whether a handler only passed a request on, or back to its client. */
  private boolean onlyForwards(Handler handler) {
    return handler.facts().isEmpty()
        && handler.changes().isEmpty()
        && !handler.sent().isEmpty()
        && clients.contains(handler.step().peer() == null ? handler.node() : handler.step().peer())
        && handler.sent().stream().noneMatch(each -> clients.contains(each.to()));
  }

  /** Returns whether the sentences of other events say all that there is to say about this one. */
  private boolean isImplied(Handler handler) {
    return switch (handler.step().kind()) {
      case OPERATION -> handler.facts().isEmpty() && !graph.losesMessage(handler);
      case MESSAGE -> clients.contains(handler.node()) && !handler.hasEffect();
      case TIMER, SYNC -> !handler.hasEffect();
      case START, SYNC_FAILED, FAULT, FAULT_END -> false;
    };
  }
}
