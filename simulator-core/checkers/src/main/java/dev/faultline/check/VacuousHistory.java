package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;

/** Recognizes a history without results, which satisfies every model. */
public final class VacuousHistory {
  public static final String WARNING =
      "No operation returned a result, so there was nothing to check.";

  private VacuousHistory() {}

  public static boolean isVacuous(List<Operation> history) {
    return history.stream().noneMatch(operation -> operation.outcome() instanceof Outcome.Ok);
  }
}
