package dev.faultline.scenario;

import dev.faultline.check.Validation;
import org.apiguardian.api.API;

/** A check that a scenario applies to its runs. */
@API(status = API.Status.STABLE)
public sealed interface Check {
  /** The client history is linearizable: {@code linearizable}. */
  record Linearizable() implements Check {}

  /** All applicable invariants of the protocol: {@code raft}. */
  record Rules(String protocol) implements Check {}

  /** One invariant: {@code raft/election-safety}. */
  record Rule(String name) implements Check {}

  /** A measured value is within its limit: {@code { latency: { p99: "< 800ms" } }}. */
  record Limit(Validation threshold) implements Check {}
}
