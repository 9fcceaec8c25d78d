package dev.faultline.reports.story;

import static dev.faultline.reports.story.RankingWeights.ANOMALY;
import static dev.faultline.reports.story.RankingWeights.DECAY;
import static dev.faultline.reports.story.RankingWeights.PENALTY;
import static dev.faultline.reports.story.RankingWeights.RELATED;
import static dev.faultline.reports.story.RankingWeights.TRACKED_VALUE;
import static dev.faultline.reports.story.RankingWeights.UNUSUAL;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.reports.story.EventNovelty.Behaviour;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Scores how much each event contributes to an explanation. Nearly a whole run is in the causal
 * past of a violation, so being a cause is not enough: an event scores for handling the violation's
 * values, being unusual, being affected by a fault, and being a {@linkplain DecisionDependencies
 * dependency} of a decision. {@link EventPenalties} then lower the sum.
 */
final class EventRanker {
  /** How many events on each side of a crash are related to it; more would fill the slice. */
  private static final int EVENTS_NEAR_CRASH = 3;

  /** A timer that changes state acts without being asked to, as a timeout does. */
  private static final double TIMEOUT_FACTOR = 2;

  /** A rare message that a node ignores says less than one on which it acts. */
  private static final double NO_EFFECT_FACTOR = 0.5;

  /** The reasons to score that count less each time; each tracked value is another one. */
  private enum Reason {
    LATE,
    STORES_VALUE,
    LOSES_MESSAGE,
    REPEATS_REQUEST,
    IS_ABOUT_SUBJECT
  }

  private record Occurrence(
      NodeId node, @Nullable NodeId peer, Behaviour behaviour, Object reason) {}

  private final CausalGraph graph;
  private final EventNovelty novelty;
  private final TrackedValues values;
  private final DecisionDependencies dependencies;
  private final EventPenalties penalties;

  /** Among many faults, the effects of each one count less. */
  private final double faultFactor;

  // The maps are never iterated.
  private final Map<Long, Double> scores = new HashMap<>();
  private final Map<Occurrence, Integer> occurrences = new HashMap<>();

  EventRanker(SliceContext context) {
    this.graph = context.graph();
    this.novelty = context.novelty();
    this.values = context.values();
    this.dependencies = new DecisionDependencies(context);
    this.penalties = new EventPenalties(context, dependencies);
    this.faultFactor = context.mayNeedEveryFault() ? 1 : PENALTY;
    for (Handler handler : graph.handlers()) {
      add(handler.event(), valueScore(handler) + noveltyScore(handler) + networkScore(handler));
      scoreRepeatedRequests(handler, context.repeatedRequests());
    }
    context.identifier().ifPresent(identifier -> scoreMessagesAbout(identifier, context));
    scoreRecoveries();
    scoreUnsyncedEvents();
    context.criterion().related().forEach(event -> add(event, RELATED));
  }

  double score(Handler handler) {
    return (scores.getOrDefault(handler.event(), 0.0) + dependencies.score(handler))
        * penalties.factor(handler);
  }

  /** Returns whether an event is a decision or one of its inputs, even if it is routine. */
  boolean isInput(Handler handler) {
    return dependencies.isInput(handler);
  }

  private void add(long event, double score) {
    scores.merge(event, score, Double::sum);
  }

  private double valueScore(Handler handler) {
    double best = 0;
    for (Object value : values.of(handler)) {
      // A retry with the violation's value may be the cause, so the root slows its decay.
      best = Math.max(best, values.weight(value) * Math.sqrt(countOccurrence(handler, value)));
    }
    boolean stores = handler.changesState() && values.hasDistinctive(handler);
    return TRACKED_VALUE * best
        + (stores ? RELATED * countOccurrence(handler, Reason.STORES_VALUE) : 0);
  }

  private double noveltyScore(Handler handler) {
    double rarity = novelty.rarity(handler) * effectFactor(handler);
    return ANOMALY * novelty.regression(handler)
        + UNUSUAL * (novelty.news(handler) + novelty.outputRarity(handler) + rarity);
  }

  private static double effectFactor(Handler handler) {
    if (handler.step().kind() == EventKind.TIMER && handler.changesState()) {
      return TIMEOUT_FACTOR;
    }
    return handler.hasEffect() ? 1 : NO_EFFECT_FACTOR;
  }

  private double networkScore(Handler handler) {
    double score = 0;
    if (graph.isLateOrDuplicate(handler)) {
      score += ANOMALY * countOccurrence(handler, Reason.LATE);
    }
    if (graph.losesMessage(handler)) {
      score += RELATED * countOccurrence(handler, Reason.LOSES_MESSAGE);
    }
    return score * faultFactor;
  }

  /** Scores the messages about the violation's subject that a deciding node received. */
  private void scoreMessagesAbout(SharedIdentifier identifier, SliceContext context) {
    Set<NodeId> deciders =
        graph.handlers().stream()
            .filter(context::isDeciding)
            .map(Handler::node)
            .collect(Collectors.toSet());
    for (Handler handler : graph.handlers()) {
      if (deciders.contains(handler.node()) && identifier.isSubjectOf(handler)) {
        add(
            handler.event(),
            ANOMALY * Math.sqrt(countOccurrence(handler, Reason.IS_ABOUT_SUBJECT)));
      }
    }
  }

  /** Scores both events in which a node reported the same request. */
  private void scoreRepeatedRequests(Handler handler, RepeatedRequests requests) {
    for (Reported fact : handler.facts()) {
      requests
          .of(fact)
          .ifPresent(repetition -> {
            double score = ANOMALY * countOccurrence(handler, Reason.REPEATS_REQUEST);
            add(handler.event(), score);
            add(repetition.first().event(), score);
          });
    }
  }

  /** Counts a node's behaviour for a reason, and returns 1 the first time and less each time. */
  private double countOccurrence(Handler handler, Object reason) {
    Occurrence key =
        new Occurrence(handler.node(), handler.step().peer(), novelty.behaviour(handler), reason);
    return StrictMath.pow(DECAY, occurrences.merge(key, 1, Integer::sum) - 1);
  }

  /** Scores restarts, and the first state changes after a restart or a counter's only fall. */
  private void scoreRecoveries() {
    Map<NodeId, Integer> remaining = new HashMap<>();
    for (Handler handler : graph.handlers()) {
      if (graph.isRestart(handler) && handler.hasEffect()) {
        add(handler.event(), ANOMALY * faultFactor);
      }
      if (graph.isRestart(handler) || novelty.regression(handler) == 1) {
        remaining.put(handler.node(), EVENTS_NEAR_CRASH);
      } else if (handler.changesState() && remaining.merge(handler.node(), -1, Integer::sum) >= 0) {
        add(handler.event(), RELATED * faultFactor);
      }
    }
  }

  /** Scores the last events whose writes a crash may have lost, with a penalty for that doubt. */
  private void scoreUnsyncedEvents() {
    Map<NodeId, Integer> seen = new HashMap<>();
    for (Handler handler : graph.handlers().reversed()) {
      if (graph.isRestart(handler)) {
        seen.remove(handler.node());
      } else if (graph.isUnsynced(handler)
          && (seen.merge(handler.node(), 1, Integer::sum) <= EVENTS_NEAR_CRASH
              || values.hasDistinctive(handler))) {
        add(handler.event(), ANOMALY * faultFactor * PENALTY);
      }
    }
  }
}
