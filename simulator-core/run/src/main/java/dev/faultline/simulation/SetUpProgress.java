package dev.faultline.simulation;

/** Lets a watchdog follow the set-up of a run, during which there is no simulation to ask. */
public final class SetUpProgress {
  private SetUpProgress() {}

  /**
   * Creates a simulation.
   *
   * @param onStep runs whenever a server has been built, a node has started or a fact has been
   *     checked, until this method returns
   */
  public static Simulation observe(
      Deployment<?> deployment, RunSettings settings, Options options, Runnable onStep) {
    return new Simulation(deployment, settings, options, onStep);
  }
}
