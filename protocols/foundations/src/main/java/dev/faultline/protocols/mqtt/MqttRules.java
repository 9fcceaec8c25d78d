package dev.faultline.protocols.mqtt;

import java.time.Duration;

/** The rules of the standard that need no state. A flaw overrides one of them. */
public class MqttRules {
  /** 3.8.4: a subscriber gets the lower of the published and the granted QoS. */
  public int deliveryQos(int published, int granted) {
    return Math.min(published, granted);
  }

  /** 4.3.2: every PUBLISH of QoS 1 is a new publication, whatever its DUP flag. */
  public boolean isNewPublication(boolean dup) {
    return true;
  }

  /** 4.3.3: the receiver keeps the packet identifier from PUBREC until PUBREL. */
  public boolean keepsIdentifierUntilRelease() {
    return true;
  }

  /** 3.1.2.10: the broker disconnects a client after one and a half keep-alives of silence. */
  public long maxSilenceNanos(Duration keepAlive) {
    return keepAlive.toNanos() * 3 / 2;
  }
}
