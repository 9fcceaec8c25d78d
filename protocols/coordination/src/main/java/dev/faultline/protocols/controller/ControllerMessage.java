package dev.faultline.protocols.controller;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** The messages between operators, controllers and workers. */
public sealed interface ControllerMessage {
  record OfService(CoordinationMessage content) implements ControllerMessage, Envelope {}

  /** Commands a worker to run a release, ordered by the controller's epoch and then by number. */
  record RunRelease(long epoch, long number, String release) implements ControllerMessage {}

  /** The worker has persisted this command, or a later one of the same epoch. */
  record OrderTaken(long epoch, long number) implements ControllerMessage {}

  /** The worker rejects a command because it has seen a later epoch. */
  record EpochRefused(long epoch) implements ControllerMessage {}
}
