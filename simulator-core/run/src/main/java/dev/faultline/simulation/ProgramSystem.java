package dev.faultline.simulation;

import dev.faultline.service.Service;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Deployment} of the user's own programs. They communicate over TCP, and a run takes
 * seconds instead of milliseconds. Its configuration implements {@link ProgramSettings}.
 */
public interface ProgramSystem {

  /** The prefix of the {@link #failureNames}. */
  String FAILURE_PREFIX = "program/";

  /** The name of the fact that a server reports whenever its process starts. */
  String STARTED = "ProcessStarted";

  /** Returns the system behind all wrappers, if it runs programs. */
  static Optional<ProgramSystem> of(Deployment<?> deployment) {
    return deployment.capability(ProgramSystem.class);
  }

  /** Returns the names of the facts that can trigger faults. */
  List<String> factNames();

  /** Returns the names of the violations that nodes report themselves, whatever the checks. */
  List<String> failureNames();

  /** Returns whether the targets {@code leader} and {@code follower} have a meaning. */
  boolean reportsLeaders();

  /** Returns one of {@link Protocol#services}, which the user's class path may define. */
  Service service(String name);

  /**
   * Checks that the processes can be started. This reads files, so it is done once for a scenario.
   *
   * @throws IllegalArgumentException if not; the message begins with a setting's path and a colon
   */
  void validate(Optional<WorkloadSettings> workload);

  /** Returns why this machine cannot run programs, if so. */
  Optional<String> platformProblem();
}
