package dev.faultline.simulation;

/** The extension of {@link RunSettings} that has lost messages retransmitted one by one. */
public record LossRetransmission() {

  /** Returns whether a system has it unless the scenario states {@code network.tcp}. */
  public static boolean isDefaultOf(Deployment<?> system) {
    return GuardedDeployment.call(
        system,
        RunRequirements.class,
        "hasConnectionPerRequest",
        RunRequirements::hasConnectionPerRequest,
        false);
  }

  /** Returns whether a run retransmits lost messages, in this way or with {@code network.tcp}. */
  public static boolean occursIn(RunSettings run) {
    return run.network().tcp().isPresent()
        || run.extensions().get(LossRetransmission.class).isPresent();
  }
}
