package dev.faultline.protocols.kafka.producer;

import dev.faultline.check.Model;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code records}: an application that writes to a partitioned log. */
public final class RecordsWorkloadService implements Service, DefaultTimeout {
  public static final String NAME = "records";

  @About("Writes one record, and waits until it is acknowledged or its transaction has committed.")
  public record Send(@Key @About("The key, whose hash selects the partition.") String key) {}

  /** The result of a send. */
  public record Sent(String partition) {}

  private static final List<Kind> KINDS =
      List.of(Kind.writing("send", Send.class, new Share(1), choose -> new Send(choose.key())));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Records that producers append to the partitions of a log.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  /** The longest that a send takes by Kafka's defaults: max.block.ms and delivery.timeout.ms. */
  @Override
  public Duration defaultTimeout() {
    return Duration.ofMinutes(3);
  }

  /** An intended abort is a refusal. */
  @Override
  public boolean refuses() {
    return true;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
