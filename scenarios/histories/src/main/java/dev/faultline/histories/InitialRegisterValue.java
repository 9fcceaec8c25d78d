package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Decides what registers hold initially, which Jepsen's files do not say. */
final class InitialRegisterValue {
  private static final Long ZERO = 0L;

  private final HistoryReaderOptions options;
  private final HistoryParseWarnings warnings;
  private final boolean jepsenFile;
  private final Set<List<@Nullable Object>> zeroWritten = new HashSet<>();
  private boolean readUnwrittenZero;
  private boolean readNil;
  private boolean readNilFirst;

  InitialRegisterValue(HistoryReaderOptions options, HistoryParseWarnings warnings) {
    this.options = options;
    this.warnings = warnings;
    jepsenFile = options.format != null && options.format != HistoryFormat.ETCD_LOG;
  }

  /** Notes a write that was invoked. */
  void write(Event event, Object key, @Nullable Object value) {
    if (ZERO.equals(value)) {
      zeroWritten.add(register(event, key));
    }
  }

  /** Notes a successful read. */
  void read(Event event, Object key, @Nullable Object value) {
    readUnwrittenZero |= ZERO.equals(value) && !zeroWritten.contains(register(event, key));
    readNil |= value == null;
    readNilFirst |= value == null && !readUnwrittenZero;
  }

  /** Returns whether Knossos would ignore a read. Porcupine checks those of its etcd logs. */
  boolean hasNilReads() {
    return readNil && options.format != HistoryFormat.ETCD_LOG;
  }

  /** Returns the initial value: the given one, 0 if the reads imply it, or else nil. */
  @Nullable Object get() {
    if (options.has(HistoryReaderOptions.INITIAL) || !jepsenFile || !readUnwrittenZero) {
      return options.initial;
    }
    boolean nil = readNilFirst && !options.has(HistoryReaderOptions.JEPSEN_COMPATIBLE);
    warnings.add(
        nil
            ? "guessed the initial value nil, although 0 is also read before it is written; set it with --initial"
            : "guessed the initial value 0, which is read before it is written; set it with --initial");
    return nil ? null : ZERO;
  }

  /** Passes an initial value on as the values of some keys, and the value of all others. */
  static <T> T byKey(@Nullable Object value, BiFunction<Map<?, ?>, Optional<?>, T> consumer) {
    if (value instanceof Map<?, ?> byKey) {
      byKey.forEach((key, each) -> {
        ParsedValueHelpers.present(key, "a key in --initial");
        ParsedValueHelpers.scalar(each, "a value of --initial");
      });
      return consumer.apply(byKey, Optional.empty());
    }
    return consumer.apply(
        Map.of(),
        Optional.ofNullable(value)
            .map(all -> ParsedValueHelpers.scalar(all, HistoryReaderOptions.INITIAL)));
  }

  private static List<@Nullable Object> register(Event event, Object key) {
    return Arrays.<@Nullable Object>asList(event.fields().get("key"), key);
  }
}
