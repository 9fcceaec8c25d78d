package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A handler, the syncs that directly follow it, and the later handlers that only repeat it. */
final class NodeAction {
  private final List<Handler> handlers = new ArrayList<>();
  private final List<Handler> repetitions = new ArrayList<>();
  private double score;

  void add(Handler handler, double handlerScore) {
    handlers.add(handler);
    score = Math.max(score, handlerScore);
  }

  void addRepetition(Handler handler) {
    repetitions.add(handler);
  }

  /** Returns a copy without messages, and without the syncs that follow the last such fact. */
  NodeAction upToLast(Predicate<Reported> isLast) {
    NodeAction copy = new NodeAction();
    handlers.reversed().stream()
        .dropWhile(each -> each.facts().stream().noneMatch(isLast))
        .map(each -> new Handler(each.step(), List.of(), each.facts(), each.changes()))
        .forEach(copy.handlers::addFirst);
    copy.repetitions.addAll(repetitions);
    copy.score = score;
    return copy;
  }

  Handler first() {
    return handlers.getFirst();
  }

  /** Returns the first handler and its syncs. */
  List<Handler> handlers() {
    return handlers;
  }

  List<Handler> syncs() {
    return handlers.subList(1, handlers.size());
  }

  List<Handler> repetitions() {
    return repetitions;
  }

  Stream<Reported> facts() {
    return handlers.stream().flatMap(handler -> handler.facts().stream());
  }

  double score() {
    return score;
  }
}
