package dev.faultline.protocols.kafka.config;

import dev.faultline.values.AsText;
import java.util.Locale;
import java.util.stream.Stream;

/** The values of {@code group.protocol}, which Kafka reads in any case. */
@AsText(what = "classic or consumer", pattern = "^([Cc]lassic|[Cc]onsumer|CLASSIC|CONSUMER)$")
public enum GroupProtocol {
  CLASSIC,
  CONSUMER;

  public static GroupProtocol parse(String text) {
    return Stream.of(values())
        .filter(protocol -> protocol.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("expected classic or consumer, got '" + text + "'"));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
