package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.services.config.CallSpec;
import dev.faultline.protocols.services.config.CallStep;
import dev.faultline.protocols.services.config.EndpointSpec;
import dev.faultline.protocols.services.plan.ResolvedEndpoint.StepPlan;
import dev.faultline.protocols.services.plan.ServiceReferenceResolver.Callee;
import dev.faultline.protocols.services.plan.ServiceReferenceResolver.Endpoint;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Resolves the calls of one service, or of the ingress.
 *
 * @param outgoing its edges
 */
record CallResolver(ServiceReferenceResolver declared, List<ResolvedCallEdge> outgoing) {

  ResolvedEndpoint endpoint(Endpoint endpoint) {
    EndpointSpec spec = declared.spec(endpoint);
    List<StepPlan> steps = new ArrayList<>();
    for (CallStep step : spec.calls()) {
      List<ResolvedCall> calls = new ArrayList<>();
      ServiceReferenceResolver.callsOf(endpoint, steps.size(), step)
          .forEach((path, call) -> calls.add(call(call, path)));
      steps.add(new StepPlan(List.copyOf(calls), !step.parallel().isEmpty()));
    }
    return new ResolvedEndpoint(
        endpoint.name(),
        spec.cpu().sampler(),
        spec.errors().value(),
        spec.waitTime().sampler(),
        List.copyOf(steps));
  }

  private ResolvedCall call(CallSpec call, String path) {
    Optional<ResolvedCall> fallback =
        call.fallback().map(other -> route(declared.resolve(other, path), 1));
    return resolved(declared.callee(call, path), call, call.probability().value(), fallback);
  }

  ResolvedCall route(Callee callee, double share) {
    return resolved(callee, CallSpec.DEFAULT, share, Optional.empty());
  }

  /** The edges of a name are consecutive, in the order of its backends. */
  private List<ResolvedCall.Destination> destinations(Callee callee) {
    // The edges are sorted by name.
    int first = BinarySearch.countWhile(outgoing, edge -> edge.name().compareTo(callee.name()) < 0);
    List<Integer> endpoints = callee.backends().stream().map(declared::indexOf).toList();
    List<Integer> weights = List.copyOf(declared.weightsOf(callee.name()).values());
    if (weights.isEmpty()) {
      return List.of(new ResolvedCall.Destination(first, endpoints, 1));
    }
    double total = weights.stream().mapToInt(Integer::intValue).sum();
    return IntStream.range(0, weights.size())
        .filter(i -> weights.get(i) > 0)
        .mapToObj(i ->
            new ResolvedCall.Destination(
                first + i, List.of(endpoints.get(i)), weights.get(i) / total))
        .toList();
  }

  private ResolvedCall resolved(
      Callee callee, CallSpec call, double probability, Optional<ResolvedCall> fallback) {
    List<ResolvedCall.Destination> destinations = destinations(callee);
    int edge = destinations.getFirst().edge();
    return new ResolvedCall(
        destinations,
        callee.toString(),
        call.times(),
        probability,
        call.optional(),
        fallback,
        call.timeout().orElse(outgoing.get(edge).settings().timeout()).toNanos());
  }
}
