package dev.faultline.reports.story;

import static dev.faultline.reports.story.RankingWeights.PENALTY;

import dev.faultline.fault.FaultSpan;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lowers the scores of events that are probably irrelevant to a violation, or add nothing. */
final class EventPenalties {
  /** More events than this between two times separate them; a few operations take far fewer. */
  private static final int DISTANT_EVENTS = 500;

  private final SliceContext context;
  private final CausalGraph graph;
  private final TrackedValues values;
  private final DecisionDependencies dependencies;

  /** When a value that identifies the violation's subject first occurs, in virtual nanoseconds. */
  private final long firstMention;

  /** When the first fault or operation that may be relevant began, in virtual nanoseconds. */
  private final long onset;

  /** The events whose facts were all reported before, as by another replica; never iterated. */
  private final Set<Long> repeatingFacts = new HashSet<>();

  EventPenalties(SliceContext context, DecisionDependencies dependencies) {
    this.context = context;
    this.graph = context.graph();
    this.values = context.values();
    this.dependencies = dependencies;
    long from = context.criterion().from();
    this.firstMention = Math.min(from, values.firstOccurrence().orElse(from));
    this.onset = Math.min(from, firstRelevantFault().orElse(firstMention));
    Set<Fact> reported = new HashSet<>();
    for (Handler handler : graph.handlers()) {
      List<Fact> facts = handler.facts().stream().map(Reported::fact).toList();
      if (!facts.isEmpty() && !reported.addAll(facts) && !graph.isRestart(handler)) {
        repeatingFacts.add(handler.event());
      }
    }
  }

  private OptionalLong firstRelevantFault() {
    return context.faults().stream()
        .filter(fault ->
            context.account().minimal()
                || (context.hasFewFaults() && !isDistant(fault.to(), firstMention)))
        .mapToLong(FaultSpan::from)
        .findFirst();
  }

  /** Returns the factor for an event's score, from 0 to 1. */
  double factor(Handler handler) {
    if (context.isDeciding(handler)) {
      return 1;
    }
    if (isUnrelated(handler) || isImpliedByOthers(handler)) {
      return 0;
    }
    boolean isEarly = precedesOnset(handler);
    long penalties =
        Stream.of(
                isEarly,
                precedesMention(handler) && (isEarly || !context.account().minimal()),
                !context.past().events().contains(handler.event()),
                repeatingFacts.contains(handler.event()),
                isRoutineTimer(handler),
                isClient(handler.node()) && handler.facts().isEmpty(),
                onlyForwardsRequest(handler))
            .filter(applies -> applies)
            .count();
    return StrictMath.pow(PENALTY, (double) penalties);
  }

  private boolean isUnrelated(Handler handler) {
    boolean hasValue = values.hasDistinctive(handler);
    boolean isOldRoutine =
        precedesOnset(handler)
            && !dependencies.isInput(handler)
            && (repeatingFacts.contains(handler.event())
                || (isDistant(handler.time(), onset) && !hasValue));
    // Among many faults, something unusual happens all the time.
    boolean isNoise =
        !context.mayNeedEveryFault()
            && precedesMention(handler)
            && !graph.isLate(handler)
            && !dependencies.isCause(handler)
            && !dependencies.isDirectInput(handler);
    boolean isUninvolved = !context.past().nodes().contains(handler.node()) && !hasValue;
    // Without a fault, nothing unusual has happened to the other transactions.
    boolean isOfOtherSubject =
        context.faults().isEmpty()
            && !hasValue
            && context.identifier().filter(own -> own.excludes(handler)).isPresent();
    return isOldRoutine || isNoise || isUninvolved || isOfOtherSubject;
  }

  private boolean precedesOnset(Handler handler) {
    return handler.time() < onset
        && !graph.isUnsynced(handler)
        && !dependencies.isDirectInput(handler);
  }

  private boolean precedesMention(Handler handler) {
    return handler.time() < firstMention;
  }

  private boolean isDistant(long earlier, long later) {
    return eventsSince(earlier) - eventsSince(later) > DISTANT_EVENTS;
  }

  private int eventsSince(long time) {
    return BinarySearch.since(time, graph.handlers(), Handler::time).size();
  }

  private boolean isClient(@Nullable NodeId node) {
    return node != null && context.clients().contains(node);
  }

  private boolean isRoutineTimer(Handler handler) {
    return handler.step().kind() == EventKind.TIMER
        && !handler.changesState()
        && !values.hasDistinctive(handler);
  }

  /** Returns whether a handler only sent a client's request to a server. */
  private boolean onlyForwardsRequest(Handler handler) {
    return !handler.changesState()
        && !handler.sent().isEmpty()
        && isClient(Objects.requireNonNullElse(handler.step().peer(), handler.node()))
        && handler.sent().stream().noneMatch(each -> isClient(each.to()));
  }

  /** Returns whether the sentences of other events say all that there is to say about this one. */
  private boolean isImpliedByOthers(Handler handler) {
    return switch (handler.step().kind()) {
      case OPERATION -> handler.facts().isEmpty() && !graph.losesMessage(handler);
      case MESSAGE -> isClient(handler.node()) && !handler.hasEffect();
      case TIMER, SYNC -> !handler.hasEffect();
      case START, SYNC_FAILED, FAULT, FAULT_END -> false;
    };
  }
}
