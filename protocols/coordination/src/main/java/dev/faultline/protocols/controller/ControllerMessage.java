package dev.faultline.protocols.controller;

import dev.faultline.network.Envelope;
import dev.faultline.protocols.coordination.CoordinationMessage;

/** What operators, controllers and workers send. */
public sealed interface ControllerMessage {
  /** To and from the coordination service, and among its servers. */
  record OfService(CoordinationMessage content) implements ControllerMessage, Envelope {}

  /**
   * A worker shall run a release.
   *
   * @param epoch the token with which the controller was elected
   * @param number counts the orders of that epoch
   */
  record RunRelease(long epoch, long number, String release) implements ControllerMessage {}

  /** The worker has this order on its disk, or a later one of the epoch. */
  record OrderTaken(long epoch, long number) implements ControllerMessage {}

  /** The worker has heard of a later epoch than this one. */
  record EpochRefused(long epoch) implements ControllerMessage {}
}
