package dev.faultline.protocols.services.config;

import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Share;
import dev.faultline.values.Shorthand;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Optional;

/** A service level objective on the share of good requests. */
@Shorthand("objective")
@UnknownKeyHint(
    keys = {"target", "availability"},
    advice = "write objective: 99.9%")
@UnknownKeyHint(
    keys = {"window", "period"},
    advice =
        "the burn-rate alerts assume 30 days; the top-level slo.window sets that of the error budget")
public record Slo(
    @About("The share of requests that must be good; below 100%.") Share objective,
    @About("Where the requests are counted: ingress, or the pods of a service.") String service,
    @About("If set, a slower request is bad too.") Optional<Duration> latency) {

  @Defaults
  public static final Slo DEFAULT = new Slo(new Share(0.999), CallGraph.INGRESS, Optional.empty());

  public Slo {
    if (objective.value() == 1) {
      throw new IllegalArgumentException(
          "objective: must be below 100%, or there is no error budget");
    }
  }

  /** Returns whether it counts the requests that clients send, and not those of one service. */
  public boolean isOfClients() {
    return service.equals(CallGraph.INGRESS);
  }
}
