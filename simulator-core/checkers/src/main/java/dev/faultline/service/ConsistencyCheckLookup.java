package dev.faultline.service;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.ConsistencyValidation;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.TransactionLinearizabilityValidation;
import dev.faultline.check.Validation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the checks of consistency models that a service supports. */
public final class ConsistencyCheckLookup {
  private ConsistencyCheckLookup() {}

  /** Returns the models that the service's histories can be checked against, the weakest first. */
  public static List<ConsistencyModel> models(Service service) {
    Set<ConsistencyModel> models = new TreeSet<>();
    service.checkers().forEach(checker -> models.addAll(checker.models()));
    if (service.model().isPresent() || service instanceof FactAwareService) {
      models.add(ConsistencyModel.LINEARIZABLE);
    }
    return List.copyOf(models);
  }

  /**
   * Creates the check of a model.
   *
   * @throws IllegalArgumentException if it is not one of {@link #models}
   */
  public static Validation of(Service service, ConsistencyModel model) {
    if (model == ConsistencyModel.LINEARIZABLE
        && service instanceof FactAwareService instrumented) {
      return instrumented.linearizability();
    }
    if (model == ConsistencyModel.LINEARIZABLE && service.model().isPresent()) {
      Validation search = new LinearizabilityValidation(service.model().orElseThrow());
      return fromChecker(service, ConsistencyModel.STRICT_SERIALIZABLE)
          .<Validation>map(graph -> new TransactionLinearizabilityValidation(graph, search))
          .orElse(search);
    }
    return fromChecker(service, model)
        .orElseThrow(() -> new IllegalArgumentException(unsupported(service, model)));
  }

  /** Returns the error message for a model that is not one of {@link #models}. */
  public static String unsupported(Service service, ConsistencyModel model) {
    List<String> keys = models(service).reversed().stream().map(ConsistencyModel::key).toList();
    return "the service "
        + service.name()
        + " has no checker for "
        + model.key()
        + (keys.isEmpty()
            ? " or any other consistency model"
            : ", only for " + String.join(", ", keys))
        + (keys.size() == 1 && models(service).getFirst().implies(model)
            ? ", which implies it"
            : "");
  }

  private static Optional<Validation> fromChecker(Service service, ConsistencyModel model) {
    return service.checkers().stream()
        .filter(checker -> checker.models().contains(model))
        .findFirst()
        .map(checker ->
            model == ConsistencyModel.EVENTUAL
                ? new ConvergenceValidation(checker)
                : new ConsistencyValidation(checker, model));
  }
}
