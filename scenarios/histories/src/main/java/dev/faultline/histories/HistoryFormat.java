package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The syntax of a history file. A file in any of them may be compressed with gzip. */
@API(status = API.Status.STABLE)
public enum HistoryFormat {
  /** The {@code history.jsonl} of a run: one JSON object for each operation. */
  FAULTLINE,
  /** Jepsen's events as JSON Lines, or as one JSON array. */
  JEPSEN_JSON,
  /** Jepsen's events as EDN maps, optionally in one vector or list; also Porcupine's kv logs. */
  JEPSEN_EDN,
  /** Jepsen's {@code history.txt}: the columns process, type, function and value. */
  JEPSEN_TEXT,
  /** The same columns after {@code INFO jepsen.util -}, as in Porcupine's etcd logs. */
  ETCD_LOG;

  /**
   * Returns the format with this {@link #key}.
   *
   * @throws IllegalArgumentException if there is none; the message lists the formats
   */
  public static HistoryFormat named(String key) {
    List<String> keys = Stream.of(values()).map(HistoryFormat::key).toList();
    if (!keys.contains(key)) {
      throw ParsedValueHelpers.unknown("--format", key, keys);
    }
    return values()[keys.indexOf(key)];
  }

  /** Detects the format from the start of a file, after any white space. */
  static HistoryFormat detect(String start) {
    if (startsWith(start, "(\\[\\s*+)?\\{\\s*+\"")) {
      return start.contains("\"invokedNanos\"") ? FAULTLINE : JEPSEN_JSON;
    }
    if (startsWith(start, "[\\[({;]|#[\\w:]")) {
      return JEPSEN_EDN;
    }
    if (startsWith(start, "INFO\\s++jepsen\\.util")) {
      return ETCD_LOG;
    }
    if (startsWith(start, "(\\d++|:\\S++)\\s++:")) {
      return JEPSEN_TEXT;
    }
    throw ParsedValueHelpers.expected(
        "a history as JSON, EDN or Jepsen's history.txt", start.lines().findFirst().orElse(""));
  }

  private static boolean startsWith(String text, String regex) {
    return Pattern.compile(regex).matcher(text).lookingAt();
  }

  /** Returns the name on the command line, such as {@code jepsen-edn}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
