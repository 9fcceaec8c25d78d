package dev.faultline.protocols.services.callgraph;

import java.util.List;

/**
 * The rollouts without defects, and the drains, that completed and left no pod without a host.
 *
 * @param starts when each was given, in virtual nanoseconds
 */
public record RoutineCommands(List<Long> starts) {
  public RoutineCommands {
    starts = List.copyOf(starts);
  }
}
