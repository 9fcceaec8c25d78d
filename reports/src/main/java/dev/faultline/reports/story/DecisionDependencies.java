package dev.faultline.reports.story;

import static dev.faultline.reports.story.RankingWeights.DECAY;
import static dev.faultline.reports.story.RankingWeights.DECIDING;
import static dev.faultline.reports.story.RankingWeights.DECISION_INPUT;
import static dev.faultline.reports.story.RankingWeights.PENALTY;
import static dev.faultline.reports.story.RankingWeights.RELATED;

import dev.faultline.reports.story.CausalGraph.Change;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and scores what the deciding events of a violation depend on: their causes, the events that
 * set their node's state, and the messages that brought their values.
 */
final class DecisionDependencies {
  /** A decision and its two nearest causes; with {@code DECAY}, a third would add too little. */
  private static final int MAX_CAUSAL_CHAIN = 3;

  /** Enough for a lease, a configuration and a vote, without listing every type of message. */
  private static final int MAX_INPUT_TYPES = 3;

  /** How far a value is followed back; enough for a client, a chain of servers and a consumer. */
  private static final int MAX_HOPS = 8;

  private final CausalGraph graph;
  private final EventNovelty novelty;
  private final TrackedValues values;
  private final Set<NodeId> clients;

  // The map and sets are never iterated.
  private final Map<Long, Double> scores = new HashMap<>();
  private final Set<Long> causes = new HashSet<>();
  private final Set<Long> inputs = new HashSet<>();
  private final Set<Long> directInputs = new HashSet<>();

  DecisionDependencies(SliceContext context) {
    this.graph = context.graph();
    this.novelty = context.novelty();
    this.values = context.values();
    this.clients = context.clients();
    List<Long> deciding = context.criterion().deciding();
    for (long event : deciding) {
      graph
          .handler(event)
          .ifPresent(decision -> {
            inputs.add(event);
            scoreCauses(decision);
            scoreState(decision, event == Collections.max(deciding));
            scoreOrigins(decision);
          });
    }
  }

  double score(Handler handler) {
    return scores.getOrDefault(handler.event(), 0.0);
  }

  /** Returns whether an event is a decision or one of its nearest causes. */
  boolean isCause(Handler handler) {
    return causes.contains(handler.event());
  }

  /** Returns whether an event is a decision, set the state for one, or brought it a value. */
  boolean isInput(Handler handler) {
    return inputs.contains(handler.event());
  }

  /**
   * Returns whether an event is the final decision's latest input, or gave a deciding node its
   * value. Such an input matters however long ago it was.
   */
  boolean isDirectInput(Handler handler) {
    return directInputs.contains(handler.event());
  }

  private void add(Handler handler, double score) {
    scores.merge(handler.event(), score, Double::sum);
  }

  private void addInput(Handler handler, double score) {
    add(handler, inputs.add(handler.event()) ? score : score * DECAY);
  }

  private void scoreCauses(Handler decision) {
    Optional<Handler> next = Optional.of(decision);
    for (int depth = 0; depth < MAX_CAUSAL_CHAIN && next.isPresent(); depth++) {
      Handler cause = next.get();
      add(cause, DECIDING * StrictMath.pow(DECAY, depth));
      causes.add(cause.event());
      // Most timers were set by their previous run, which explains nothing.
      next = cause.step().kind() == EventKind.TIMER ? Optional.empty() : graph.cause(cause);
    }
  }

  /**
   * Scores what last changed each field of a deciding node. Its view may omit the state that
   * matters, such as a lease, so before the final decision the last message of a few other types
   * counts too.
   */
  private void scoreState(Handler decision, boolean isFinal) {
    boolean needsDirectInput = isFinal;
    Set<String> fields = new HashSet<>();
    Set<String> types = new HashSet<>(List.of(decision.step().type()));
    for (Handler handler : graph.before(decision)) {
      boolean isLastOfType =
          isFinal
              && handler.isMessageFromOtherThan(clients)
              && types.size() <= MAX_INPUT_TYPES
              && types.add(handler.step().type());
      boolean isLastChange = fields.addAll(handler.changes().stream().map(Change::field).toList());
      if (isLastOfType || isLastChange) {
        addInput(handler, DECISION_INPUT * (isFinal ? 1 : PENALTY));
        if (needsDirectInput) {
          directInputs.add(handler.event());
          needsDirectInput = false;
        }
      } else if (!handler.changes().isEmpty()) {
        add(handler, RELATED * novelty.outputRarity(handler));
      }
    }
  }

  /** Follows the values of a decision back through the messages that brought them. */
  private void scoreOrigins(Handler decision) {
    Optional<Handler> origin = origin(decision);
    origin
        .filter(first -> first.node().equals(decision.node()))
        .ifPresent(first -> {
          directInputs.add(first.event());
          add(first, DECISION_INPUT);
        });
    for (int hop = 0; hop < MAX_HOPS && origin.isPresent(); hop++) {
      addInput(origin.get(), DECISION_INPUT * PENALTY);
      origin = origin(origin.get());
    }
  }

  /** Returns the handler in which a node got the values that it uses, or else their sender. */
  private Optional<Handler> origin(Handler handler) {
    Set<Object> stored = values.distinctive(values.of(handler));
    stored.removeAll(values.in(handler.step().content()));
    List<Handler> arrivals =
        graph.before(handler).stream()
            // This index is much cheaper than the search of the message that follows.
            .filter(each -> !Collections.disjoint(stored, values.of(each)))
            .filter(each -> !Collections.disjoint(stored, values.in(each.step().content())))
            .toList();
    // Later arrivals that changed nothing are retries.
    return arrivals.stream()
        .filter(Handler::changesState)
        .findFirst()
        .or(() -> arrivals.reversed().stream().findFirst())
        .or(() ->
            graph.cause(handler).filter(sender -> values.isDistinctive(handler.step().content())));
  }
}
