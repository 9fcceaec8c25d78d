package dev.faultline.protocols.mqtt;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the foundational protocols. */
public enum FoundationsCorrection implements Correction {
  BROKER_APPLIES_MOSQUITTO_SETTINGS(
      Semantics.V7,
      "The MQTT broker applies the settings under `mosquitto`, and so by default drops messages for a subscriber that is over 1 000 behind (`max_queued_messages: 0` lifts the limit)."),
  DISCONNECTED_QOS_0_PUBLISH_FAILS(
      Semantics.V7,
      "A disconnected MQTT device fails its publications at QoS 0 (`publishQueue: unlimited` buffers them)."),
  CLIENT_RESENDS_AFTER_SESSION_LOSS(
      Semantics.V7,
      "An MQTT client with `cleanSession: false` resends its unacknowledged messages if the broker has lost its session."),
  RECONNECTIONS_ARE_SPREAD(
      Semantics.V7,
      "If the MQTT broker may forget subscriptions, clients whose connections were reset wait a random time of up to 5 ms more before they reconnect."),
  REUSED_IDENTIFIER_IS_A_NEW_MESSAGE(
      Semantics.V7,
      "At QoS 2, a different message under an unreleased packet identifier is a new one, not a duplicate."),
  BROKER_MAY_LOSE_UNSTORED_SESSIONS(
      Semantics.V7,
      "MQTT's invariants allow the broker to lose persistent sessions when its disk is wiped, or when it crashes without having stored them.");

  private final Semantics since;
  private final String description;

  FoundationsCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
