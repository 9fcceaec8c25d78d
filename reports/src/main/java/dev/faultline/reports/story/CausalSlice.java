package dev.faultline.reports.story;

import static dev.faultline.reports.story.RankingWeights.MIN_SCORE;
import static dev.faultline.reports.story.RankingWeights.SIMILAR;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.reports.story.EventNovelty.Behaviour;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The few events that decided a violation. It is derived from the recording alone, and knows no
 * protocol. {@link SliceDescriber} writes its sentences.
 */
final class CausalSlice {
  /** The most sentences of a slice; with the faults and the violation they fill a screen. */
  static final int MAX_SENTENCES = 12;

  /**
   * The slicing criterion: what a slice explains. Times are virtual nanoseconds.
   *
   * @param deciding the events in which the outcome was decided, such as a server's answer
   * @param related other events that are known to be involved
   * @param contents the facts or messages whose values are followed, as are those of the {@code
   *     operations}
   * @param from when the violation's subject first appears, as far as it is known
   * @param until when the violation was complete
   */
  record Criterion(
      List<Long> deciding,
      Collection<Long> related,
      List<?> contents,
      List<Operation> operations,
      long from,
      long until) {}

  private final SliceContext context;
  private final CausalGraph graph;
  private final List<ActionGroup> selected;

  /** Selects the events for at most {@code most} sentences. */
  CausalSlice(ExplanationInput account, Criterion criterion, int most) {
    this.context = SliceContext.of(account, criterion);
    this.graph = context.graph();
    // The threads of a program share one timer, and its messages are only bytes.
    this.selected = account.hasOpaqueTraffic() ? List.of() : select(context, most);
  }

  /** Selects greedily, and prefers behaviour that the slice does not have yet. */
  private static List<ActionGroup> select(SliceContext context, int most) {
    EventNovelty novelty = context.novelty();
    List<ActionGroup> candidates =
        new ArrayList<>(
            new ActionGrouper(context.graph(), novelty, new EventRanker(context)).groups());
    Map<Behaviour, Integer> similar = new HashMap<>();
    ToDoubleFunction<ActionGroup> score =
        group ->
            group.best().score()
                * StrictMath.pow(
                    SIMILAR, similar.getOrDefault(novelty.behaviour(group.first()), 0));
    List<ActionGroup> selected = new ArrayList<>();
    while (selected.size() < most) {
      candidates.removeIf(group -> score.applyAsDouble(group) < MIN_SCORE);
      if (candidates.isEmpty()) {
        break;
      }
      ActionGroup best = Collections.max(candidates, Comparator.comparingDouble(score));
      candidates.remove(best);
      selected.add(best);
      similar.merge(novelty.behaviour(best.first()), 1, Integer::sum);
    }
    return selected;
  }

  SliceContext context() {
    return context;
  }

  /** Returns the actions for each sentence, the most important first. */
  List<ActionGroup> groups() {
    return selected;
  }

  private Stream<Handler> handlers() {
    return selected.stream().flatMap(ActionGroup::handlers);
  }

  /** Returns the events to draw: those of the slice, and those that sent their messages. */
  SortedSet<Long> events() {
    Stream<Handler> senders =
        handlers()
            .filter(handler -> handler.step().kind() == EventKind.MESSAGE)
            .flatMap(handler -> graph.cause(handler).stream());
    return Stream.concat(handlers(), senders)
        .map(Handler::event)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Selects the faults to mention. Where a run has only a few, these are all that affected a node
   * in the causal past; otherwise, those that affected the shown events' nodes in the given period.
   */
  RelevantFaultSelector faults(Collection<Long> shown, long from, long since) {
    ExplanationInput account = context.account();
    Set<NodeId> nodes = new TreeSet<>(new DiagramNodeOrder(account, shown).nodes());
    shown.stream()
        .flatMap(event -> graph.handler(event).stream())
        .flatMap(handler -> handler.sent().stream())
        .filter(sending -> graph.loss(sending).isPresent())
        .map(Sending::to)
        .forEach(nodes::add);
    long until = context.criterion().until();
    if (!context.hasFewFaults()) {
      return new RelevantFaultSelector(account, nodes, from, since, until);
    }
    nodes.addAll(context.past().nodes());
    long first =
        Stream.concat(
                handlers().map(Handler::time),
                context.faults().stream().filter(FaultSpan::takesNodesDown).map(FaultSpan::to))
            .reduce(from, Math::min);
    return new RelevantFaultSelector(account, nodes, first, 0, until);
  }

  /** Returns whether the slice shows a node restarting after this fault. */
  boolean showsRestartAfter(FaultSpan fault) {
    return fault.takesNodesDown()
        && handlers()
            .filter(handler -> fault.nodes().contains(handler.node()))
            .anyMatch(handler -> graph.isRestart(handler) && handler.time() == fault.to());
  }
}
