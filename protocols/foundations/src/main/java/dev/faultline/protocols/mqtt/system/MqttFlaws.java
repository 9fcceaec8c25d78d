package dev.faultline.protocols.mqtt.system;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.mqtt.MqttRules;
import dev.faultline.simulation.Flaw;

/** The injectable bugs of the protocol {@code mqtt}. */
final class MqttFlaws {
  private static final String SOURCE = "derived from MQTT 3.1.1, section ";

  private MqttFlaws() {}

  static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "Q01",
            "The receiver of a QoS 2 message forgets its packet identifier at PUBREC.",
            SOURCE + "4.3.3"),
        () ->
            new MqttRules() {
              @Override
              public boolean keepsIdentifierUntilRelease() {
                return false;
              }
            });
    spec.flaw(
        new Flaw(
            "Q02", "The receiver of a QoS 1 message discards it if DUP is set.", SOURCE + "4.3.2"),
        () ->
            new MqttRules() {
              @Override
              public boolean isNewPublication(boolean dup) {
                return !dup;
              }
            });
    return spec;
  }
}
