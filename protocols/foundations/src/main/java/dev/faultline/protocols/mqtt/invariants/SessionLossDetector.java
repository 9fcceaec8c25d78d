package dev.faultline.protocols.mqtt.invariants;

import static dev.faultline.protocols.mqtt.FoundationsCorrection.BROKER_MAY_LOSE_UNSTORED_SESSIONS;

import dev.faultline.protocols.mqtt.MosquittoConfig.Persistence;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.SavedAtShutdown;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.Semantics;

/**
 * Tells from the broker's facts when it loses sessions, which section 4.1 allows: with its disk, or
 * with a process that has not stored them. Before semantics 7 no loss is allowed.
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
    if (fact instanceof BrokerStarted(Semantics semantics)) {
      allowsLoss = BROKER_MAY_LOSE_UNSTORED_SESSIONS.appliesIn(semantics) && !config.cleanSession();
      isStored = config.broker(semantics).persistence() == Persistence.SYNC;
    } else if (fact instanceof SavedAtShutdown) {
      isStored = true;
    }
    return allowsLoss && (fact instanceof Wiped || (fact instanceof Crashed && !isStored));
  }
}
