package dev.faultline.program.wire;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How a real Redis or Valkey server is started.
 *
 * @param binaries the absolute path of its programs, if the scenario states one
 */
public record RedisSpec(Optional<String> binaries, SortedMap<String, String> settings)
    implements ServerSpec {
  public static final int PORT = 6379;

  @Override
  public String product() {
    return "Redis";
  }

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public Map<String, String> files() {
    return Map.of();
  }
}
