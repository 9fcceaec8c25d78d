package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.reports.story.CausalGraph.CausalPast;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the classes that rank, select and describe the events of a {@link CausalSlice} know about a
 * run.
 *
 * @param faults the faults that began before the violation was complete
 * @param past the causal past of the deciding events
 */
record SliceContext(
    ExplanationInput account,
    Criterion criterion,
    Set<NodeId> clients,
    List<FaultSpan> faults,
    CausalGraph graph,
    CausalPast past,
    EventNovelty novelty,
    TrackedValues values,
    RepeatedRequests repeatedRequests,
    Optional<SharedIdentifier> identifier) {
  /** Up to this many faults, as in a hand-written scenario, all fit into an explanation. */
  private static final int FEW_FAULTS = 4;

  static SliceContext of(ExplanationInput account, Criterion criterion) {
    long focus =
        criterion.deciding().stream()
            .mapToLong(account.recording()::timeOf)
            .max()
            .orElse(criterion.from());
    CausalGraph graph = new CausalGraph(account, focus, criterion.until());
    ViolationValues subject = ViolationValues.of(account, graph, criterion);
    RepeatedRequests repeated = new RepeatedRequests(account, graph, subject, criterion.contents());
    // A repeated request already explains a conflict; the neighbours would only distract.
    ViolationValues tracked =
        repeated.isEmpty() ? subject.withFactsAtSamePosition(graph, criterion.contents()) : subject;
    return new SliceContext(
        account,
        criterion,
        account.clients(),
        account.faults().stream().filter(fault -> fault.from() <= criterion.until()).toList(),
        graph,
        graph.past(criterion.deciding()),
        new EventNovelty(graph, account.clients()),
        new TrackedValues(tracked, graph, account.result().history()),
        repeated,
        account
            .violation()
            .flatMap(violation -> SharedIdentifier.of(criterion.contents(), violation.message())));
  }

  boolean isDeciding(Handler handler) {
    return criterion.deciding().contains(handler.event());
  }

  boolean hasFewFaults() {
    return faults.size() <= FEW_FAULTS;
  }

  /** Returns whether the scenario is shrunk, or has so few faults that each may be a cause. */
  boolean mayNeedEveryFault() {
    return account.minimal() || hasFewFaults();
  }
}
