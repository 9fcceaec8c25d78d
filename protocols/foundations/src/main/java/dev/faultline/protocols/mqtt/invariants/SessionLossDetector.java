package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.protocols.mqtt.MosquittoConfig.Persistence;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.SavedAtShutdown;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;

/**
 * Tells from the broker's facts when it loses sessions, which section 4.1 allows: with its disk, or
 * with a process that has not stored them.
 */
final class SessionLossDetector {
  private final MqttConfig config;
  private boolean allowsLoss;
  private boolean isStored;

  SessionLossDetector(MqttConfig config) {
    this.config = config;
  }

  /** Takes a fact of the broker, and returns whether it is such a loss. */
  boolean isLoss(Fact fact) {
    if (fact instanceof BrokerStarted()) {
      allowsLoss = !config.cleanSession();
      isStored = config.mosquitto().persistence() == Persistence.SYNC;
    } else if (fact instanceof SavedAtShutdown) {
      isStored = true;
    }
    return allowsLoss && (fact instanceof Wiped || (fact instanceof Crashed && !isStored));
  }
}
