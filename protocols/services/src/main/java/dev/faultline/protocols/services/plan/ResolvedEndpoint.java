package dev.faultline.protocols.services.plan;

import dev.faultline.random.Sampler;
import java.util.List;

/** An endpoint with its samplers and resolved calls. */
public record ResolvedEndpoint(
    String name, Sampler cpu, double errorRate, Sampler waitTime, List<StepPlan> steps) {

  /** Calls that are made at once, or one call that is repeated in turn. */
  public record StepPlan(List<ResolvedCall> calls, boolean isParallel) {}
}
