package dev.faultline.protocols.services.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * On every edge, each stage of a request happens at most as often as the one before it: sent,
 * accepted, served, and seen to succeed. No call is lost: each ends by its deadline.
 */
public final class RequestConservationInvariant implements Invariant {

  private static final List<String> STAGES =
      List.of("sent", "accepted", "served", "seen to succeed");

  /** Tolerates timers that fire late. */
  private static final Duration MAX_OVERDUE = Duration.ofSeconds(10);

  private final CallGraph graph;
  private final long[][] counts;

  public RequestConservationInvariant(CallGraph graph) {
    this.graph = graph;
    this.counts = new long[graph.edges().size()][STAGES.size()];
  }

  @Override
  public String name() {
    return "services/requests-conserved";
  }

  @Override
  public String reason() {
    return "A request that appears from nowhere, or never ends, makes every figure of its edge wrong.";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        TrafficFact.AttemptSent.class,
        TrafficFact.RequestAccepted.class,
        TrafficFact.RequestServed.class,
        TrafficFact.CallOverdue.class,
        Telemetry.CallEnded.class);
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case TrafficFact.RequestAccepted(int edge) -> claim(edge, 1);
      case TrafficFact.RequestServed(int edge) -> claim(edge, 2);
      case Telemetry.CallEnded call when call.succeeded() -> claim(call.edge(), 3);
      case TrafficFact.CallOverdue open ->
          Optional.of(new FactAssertion("a request on " + graph.edges().get(open.edge()), "open"));
      default -> Optional.empty();
    };
  }

  private Optional<FactAssertion> claim(int edge, int stage) {
    return Optional.of(
        new FactAssertion("a request on " + graph.edges().get(edge), STAGES.get(stage)));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case TrafficFact.AttemptSent sent -> counts[sent.edge()][0]++;
      case TrafficFact.RequestAccepted(int edge) -> count(edge, 1, verdicts);
      case TrafficFact.RequestServed(int edge) -> count(edge, 2, verdicts);
      case Telemetry.CallEnded call when call.succeeded() -> count(call.edge(), 3, verdicts);
      case TrafficFact.CallOverdue open when open.overdueNanos() > MAX_OVERDUE.toNanos() ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              "on %s, a call of %s is still open more than %d s after its deadline",
              graph.edges().get(open.edge()),
              node,
              MAX_OVERDUE.toSeconds());
      default -> {}
    }
  }

  private void count(int edge, int stage, Verdicts verdicts) {
    long[] ofEdge = counts[edge];
    if (++ofEdge[stage] > ofEdge[stage - 1]) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "on %s, %d requests were %s, but only %d were %s",
          graph.edges().get(edge),
          ofEdge[stage],
          STAGES.get(stage),
          ofEdge[stage - 1],
          STAGES.get(stage - 1));
    }
  }
}
