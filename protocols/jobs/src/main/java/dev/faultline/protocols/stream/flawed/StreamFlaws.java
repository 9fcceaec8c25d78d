package dev.faultline.protocols.stream.flawed;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.simulation.Flaw;

/** The injectable bugs of the protocol {@code stream}. */
public final class StreamFlaws {
  private StreamFlaws() {}

  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "J05",
            "The sink commits its transaction before the checkpoint is complete.",
            "derived from the documentation of Flink's Kafka connector"),
        () ->
            new StreamProcessingRules() {
              @Override
              public boolean mayCommit(boolean isCheckpointComplete) {
                return true;
              }
            });
    return spec;
  }
}
