package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.services.config.CallSpec;
import dev.faultline.protocols.services.config.CallStep;
import dev.faultline.protocols.services.config.EndpointSpec;
import dev.faultline.protocols.services.plan.ResolvedEndpoint.StepPlan;
import dev.faultline.protocols.services.plan.ServiceReferenceResolver.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the calls of one service, or of the ingress.
 *
 * @param called the names of its callees
 * @param outgoing its edges, in the same order
 */
record CallResolver(
    ServiceReferenceResolver declared, List<String> called, List<ResolvedCallEdge> outgoing) {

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

  ResolvedCall route(Endpoint callee, double share) {
    return resolved(callee, CallSpec.DEFAULT, share, Optional.empty());
  }

  private ResolvedCall resolved(
      Endpoint callee, CallSpec call, double probability, Optional<ResolvedCall> fallback) {
    int edge = called.indexOf(callee.service());
    return new ResolvedCall(
        edge,
        declared.indexOf(callee),
        callee.toString(),
        call.times(),
        probability,
        call.optional(),
        fallback,
        call.timeout().orElse(outgoing.get(edge).settings().timeout()).toNanos());
  }
}
