package dev.faultline.protocols.clocks;

import dev.faultline.check.Model;
import dev.faultline.protocols.clocks.TimestampOperation.Send;
import dev.faultline.protocols.clocks.TimestampOperation.Tick;
import dev.faultline.service.Service;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code timestamps}. */
public final class TimestampsWorkloadService implements Service {
  public static final String NAME = "timestamps";

  private static final List<Service.Kind> KINDS =
      List.of(
          Service.Kind.writing("send", Send.class, new Share(0.8), choose -> new Send()),
          Service.Kind.writing("tick", Tick.class, new Share(0.2), choose -> new Tick()));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Local events and messages between servers, stamped with logical and wall clocks.";
  }

  @Override
  public List<Service.Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
