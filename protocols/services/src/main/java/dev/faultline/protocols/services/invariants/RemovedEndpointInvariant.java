package dev.faultline.protocols.services.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.TrafficFact;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;
import java.util.Optional;

/**
 * No request is routed to a pod once the removal of its endpoint has propagated to the caller.
 * Connections that are kept alive are exempt, and so is a service without any ready pod.
 */
public final class RemovedEndpointInvariant implements Invariant {

  /** The pods that are not among the endpoints. */
  private final NodeIdMap<Removal> removals = new NodeIdMap<>();

  private record Removal(long revision, Sighting sighting) {}

  @Override
  public String name() {
    return "services/no-traffic-after-removal";
  }

  @Override
  public String reason() {
    return "A pod that has left the endpoints may exit at any time, and so lose the request.";
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        ServicesFact.EndpointChanged.class, TrafficFact.AttemptSent.class, Crashed.class);
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case ServicesFact.EndpointChanged change ->
          Optional.of(
              new FactAssertion(
                  "the endpoint " + change.pod(),
                  change.routing() == Routing.READY ? "present" : "removed"));
      case TrafficFact.AttemptSent sent ->
          Optional.of(new FactAssertion("the endpoint " + sent.to(), "present"));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case TrafficFact.AttemptSent sent -> check(sent, node, verdicts);
      case ServicesFact.EndpointChanged change when change.routing() == Routing.READY ->
          removals.remove(change.pod());
      case ServicesFact.EndpointChanged change ->
          removals.put(change.pod(), new Removal(change.revision(), verdicts.sighting()));
      // The API server may have lost the changes that were not yet durable.
      case Crashed crashed when node.equals(ControlPlaneNodeIds.API_SERVER) -> removals.clear();
      default -> {}
    }
  }

  private void check(TrafficFact.AttemptSent sent, NodeId caller, Verdicts verdicts) {
    Removal removal = removals.get(sent.to());
    if (removal != null && removal.revision() <= sent.appliedRevision()) {
      verdicts.violated(
          List.of(removal.sighting(), verdicts.sighting()),
          "%s sent a request to %s after the removal of that endpoint had reached it",
          caller,
          sent.to());
    }
  }
}
