package dev.faultline.protocols.mqtt.system;

import dev.faultline.protocols.mqtt.MqttRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;

/** The injectable bugs of the protocol {@code mqtt}, by id. */
enum MqttFlaw implements KnownFlaw<MqttRules> {
  Q01("The receiver of a QoS 2 message forgets its packet identifier at PUBREC.", "4.3.3"),
  Q02("The receiver of a QoS 1 message discards it if DUP is set.", "4.3.2");

  private final String about;
  private final String section;

  MqttFlaw(String about, String section) {
    this.about = about;
    this.section = section;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, "derived from MQTT 3.1.1, section " + section);
  }

  @Override
  public MqttRules rules() {
    return switch (this) {
      case Q01 ->
          new MqttRules() {
            @Override
            public boolean keepsIdentifierUntilRelease() {
              return false;
            }
          };
      case Q02 ->
          new MqttRules() {
            @Override
            public boolean isNewPublication(boolean dup) {
              return !dup;
            }
          };
    };
  }
}
