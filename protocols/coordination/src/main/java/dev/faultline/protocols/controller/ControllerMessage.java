package dev.faultline.protocols.controller;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** The messages between operators, controllers and workers. */
public sealed interface ControllerMessage {
  /** Wraps a message of the coordination service. */
  record OfService(CoordinationMessage content) implements ControllerMessage, Envelope {}

  /**
   * Commands a worker to run a release.
   *
   * @param epoch the fencing token with which the controller was elected
   * @param number orders the commands of that epoch
   */
  record RunRelease(long epoch, long number, String release) implements ControllerMessage {}

  /** The worker has persisted this command, or a later one of the same epoch. */
  record OrderTaken(long epoch, long number) implements ControllerMessage {}

  /** The worker rejects a command because it has seen a later epoch. */
  record EpochRefused(long epoch) implements ControllerMessage {}
}
