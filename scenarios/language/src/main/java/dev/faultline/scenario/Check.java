package dev.faultline.scenario;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import java.util.Optional;

/** A check that a scenario applies to its runs. */
public sealed interface Check {
  /** Returns the check of a consistency model. */
  static Check of(ConsistencyModel model) {
    return model == ConsistencyModel.LINEARIZABLE ? new Linearizable() : new Consistency(model);
  }

  /** Returns the consistency model that this check demands, if any. */
  default Optional<ConsistencyModel> consistencyModel() {
    return switch (this) {
      case Linearizable linearizable -> Optional.of(ConsistencyModel.LINEARIZABLE);
      case Consistency(ConsistencyModel model) -> Optional.of(model);
      default -> Optional.empty();
    };
  }

  /** Returns the word that selects it in a scenario, or the name of a gate's result. */
  default String name() {
    return switch (this) {
      case Linearizable linearizable -> ConsistencyModel.LINEARIZABLE.key();
      case Consistency(ConsistencyModel model) -> model.key();
      case Rules(String protocol) -> protocol;
      case Rule(String name) -> name;
      case Limit(Validation gate) -> gate.name();
    };
  }

  /** The client history is linearizable: {@code linearizable}. */
  record Linearizable() implements Check {}

  /** The client history satisfies another consistency model: {@code snapshot-isolation}. */
  record Consistency(ConsistencyModel model) implements Check {}

  /** All applicable invariants of the protocol: {@code raft}. */
  record Rules(String protocol) implements Check {}

  /** One invariant: {@code raft/election-safety}. */
  record Rule(String name) implements Check {}

  /** A measured value is within its limit: {@code { latency: { p99: "< 800ms" } }}. */
  record Limit(Validation threshold) implements Check {}
}
