package dev.faultline.campaign.shrink;

import dev.faultline.history.Operation;
import dev.faultline.random.KeyedRandom;
import dev.faultline.service.Chooser;
import dev.faultline.service.Service.Field;
import dev.faultline.service.Service.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Chooses simple arguments that make operations conflict. Single-key operations all use one key,
 * and multi-key operations use a few keys in varying order.
 */
final class ConflictingArgumentChooser implements Chooser {
  private static final int KEYS = 3;
  private static final int MAX_NUMBER = 3;

  private final int number;
  private final KeyedRandom random;
  private final int first;
  private int latest;

  /** Creates the chooser for one operation; {@code number} is its position, from 1. */
  ConflictingArgumentChooser(Kind kind, int number, KeyedRandom random) {
    this.number = number;
    this.random = random;
    this.first = isMultiKey(kind) ? 1 + random.nextInt(KEYS) : 1;
    this.latest = first;
  }

  private static boolean isMultiKey(Kind kind) {
    List<Field> keys = kind.fields().stream().filter(Field::isKey).toList();
    return keys.size() > 1 || keys.stream().anyMatch(field -> field.type() == List.class);
  }

  /** Returns 10 ms, which is no shorter than the default latency of a message. */
  @Override
  public Duration work() {
    return Duration.ofMillis(10);
  }

  @Override
  public String key() {
    return "k" + first;
  }

  /** Returns the next key, wrapping around after the last. */
  @Override
  public String otherKey() {
    latest = 1 + latest % KEYS;
    return "k" + latest;
  }

  @Override
  public long number(long most) {
    return 1 + random.nextLong(Math.min(most, MAX_NUMBER));
  }

  @Override
  public String unique() {
    return "v" + number;
  }

  @Override
  public String lastWritten() {
    return "v" + (number - 1);
  }

  @Override
  public Optional<Operation> last() {
    return Optional.empty();
  }
}
