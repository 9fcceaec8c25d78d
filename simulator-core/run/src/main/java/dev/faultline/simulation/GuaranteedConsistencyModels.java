package dev.faultline.simulation;

import dev.faultline.check.ConsistencyModel;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consistency models that a system guarantees for one service.
 *
 * @param declared the strongest of them
 */
public record GuaranteedConsistencyModels(List<ConsistencyModel> declared) {
  public GuaranteedConsistencyModels {
    declared = List.copyOf(declared);
  }

  /** Reads the {@link ConsistencyGuarantees}, or else {@link Deployment#isLinearizable}. */
  public static GuaranteedConsistencyModels of(Deployment<?> deployment, String service) {
    return deployment
        .capability(ConsistencyGuarantees.class)
        .map(system -> new GuaranteedConsistencyModels(system.guarantees(service)))
        .orElseGet(() -> linearizableIf(deployment.isLinearizable(service)));
  }

  /** Returns the guarantees of a system that is either linearizable or promises nothing. */
  public static GuaranteedConsistencyModels linearizableIf(boolean isLinearizable) {
    return new GuaranteedConsistencyModels(
        isLinearizable ? List.of(ConsistencyModel.LINEARIZABLE) : List.of());
  }

  public boolean isLinearizable() {
    return declared.stream().anyMatch(model -> model.implies(ConsistencyModel.LINEARIZABLE));
  }

  /** Returns whether the model follows. Linearizable transactions have every isolation level. */
  public boolean includes(ConsistencyModel model) {
    return isLinearizable() || declared.stream().anyMatch(each -> each.implies(model));
  }

  /** Returns those of the models that are guaranteed and follow from no other such model. */
  public List<ConsistencyModel> strongestOf(List<ConsistencyModel> models) {
    if (isLinearizable() && models.contains(ConsistencyModel.LINEARIZABLE)) {
      return List.of(ConsistencyModel.LINEARIZABLE);
    }
    return ConsistencyModel.strongest(models.stream().filter(this::includes).toList());
  }

  /** Returns what both systems guarantee. */
  GuaranteedConsistencyModels intersect(GuaranteedConsistencyModels other) {
    return new GuaranteedConsistencyModels(
        strongestOf(Stream.of(ConsistencyModel.values()).filter(other::includes).toList()));
  }

  /** Returns the names of the declared models, for users. */
  public String describe() {
    return declared.isEmpty()
        ? "no consistency model"
        : declared.stream().map(ConsistencyModel::key).collect(Collectors.joining(", "));
  }
}
