package dev.faultline.protocols.mqtt;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code telemetry}. */
public final class TelemetryWorkloadService implements Service {
  public static final String NAME = "telemetry";

  @About("Publishes a message to all subscribers.")
  public record Publication(@About("any text") String payload) {}

  /** The broker has acknowledged the message; at QoS 0, the device has sent it. */
  public record Completion() {}

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "publish",
              Publication.class,
              new Share(1),
              choose -> new Publication(choose.unique())));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Messages that devices publish through a broker.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
