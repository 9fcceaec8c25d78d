package dev.faultline.protocols.coap;

import dev.faultline.check.Model;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code readings}, whose one operation is not idempotent. */
public final class ReadingsWorkloadService implements Service, DefaultTimeout {
  public static final String NAME = "readings";

  private static final List<Service.Kind> KINDS =
      List.of(
          Service.Kind.writing("post", Post.class, new Share(1), choose -> new Post(choose.key())));

  @About("Stores a new reading, and returns its number on the server.")
  public record Post(@Key @About("any text; its hash selects the server") String resource) {}

  /** The result of a post. Each server numbers its readings from 1. */
  public record Created(int reading) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Sensor readings that devices post to servers; a request that is processed twice stores two.";
  }

  @Override
  public List<Service.Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  /** Exceeds the default MAX_TRANSMIT_WAIT of 93 s. */
  @Override
  public Duration defaultTimeout() {
    return Duration.ofMinutes(2);
  }
}
