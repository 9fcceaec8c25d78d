package dev.faultline.reality.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the errors after which a producer retries. It reports them only in its log. */
final class RetriedErrors extends Handler implements AutoCloseable {
  private static final Pattern ERROR = Pattern.compile("retrying .* Error: ([A-Z_]+)");

  private final Logger logger =
      Logger.getLogger("org.apache.kafka.clients.producer.internals.Sender");
  private final Map<String, Long> firstNanos = new ConcurrentHashMap<>();

  RetriedErrors() {
    logger.addHandler(this);
  }

  Optional<Long> firstNanos(String error) {
    return Optional.ofNullable(firstNanos.get(error));
  }

  @Override
  public void publish(LogRecord record) {
    Matcher matcher = ERROR.matcher(record.getMessage());
    if (matcher.find()) {
      firstNanos.putIfAbsent(matcher.group(1), System.nanoTime());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
