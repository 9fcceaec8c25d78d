package dev.faultline.network;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;

/** The settings of a network of TCP connections: ordered and lossless until they break. */
public record TcpSettings(
    @About("How long data may stay unacknowledged before the connection breaks.")
        Duration userTimeout) {
  /** The defaults: about the timeout of Linux with its default {@code tcp_retries2} of 15. */
  @Defaults public static final TcpSettings DEFAULT = new TcpSettings(Duration.ofSeconds(925));

  public TcpSettings {
    Require.positive("userTimeout", userTimeout);
    Require.withinADay("userTimeout", userTimeout);
  }
}
