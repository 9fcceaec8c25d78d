package dev.faultline.simulation;

import java.util.function.Function;

/** What a system declares through {@link RunRequirements}. */
public record RequiredFeatures(
    boolean fifo, boolean tcp, boolean handlerFacts, boolean probesLikeLoad) {

  public static RequiredFeatures of(Deployment<?> system) {
    return new RequiredFeatures(
        ask(system, "needsFifo", RunRequirements::needsFifo),
        ask(system, "needsTcp", RunRequirements::needsTcp),
        ask(system, "needsHandlerFacts", RunRequirements::needsHandlerFacts),
        ask(system, "needsProbesLikeLoad", RunRequirements::needsProbesLikeLoad));
  }

  private static boolean ask(
      Deployment<?> system, String method, Function<RunRequirements, Boolean> question) {
    return GuardedDeployment.call(system, RunRequirements.class, method, question, false);
  }
}
