package dev.faultline.standin.postgres;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The run-time parameters of a session, as {@code SET} and {@code SHOW} see them. */
final class Settings {
  static final String ISOLATION = "transaction_isolation";
  static final String READ_ONLY = "transaction_read_only";
  static final String LOCK_TIMEOUT = "lock_timeout";
  static final String STATEMENT_TIMEOUT = "statement_timeout";
  static final String IDLE_TIMEOUT = "idle_in_transaction_session_timeout";
  static final String SEARCH_PATH = "search_path";
  static final String VERSION = "17.0";

  private static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          Map.entry("default_" + ISOLATION, "read committed"),
          Map.entry("default_" + READ_ONLY, "off"),
          Map.entry(LOCK_TIMEOUT, "0"),
          Map.entry(STATEMENT_TIMEOUT, "0"),
          Map.entry(IDLE_TIMEOUT, "0"),
          Map.entry(SEARCH_PATH, "public"),
          Map.entry("server_version", VERSION));

  /** What drivers set for their own purposes. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "user|database|application_name|client_\\w+|datestyle|timezone|extra_float_digits");

  private static final Pattern DURATION = Pattern.compile("(\\d{1,9})\\s*(ms|s|min|h|)");

  private final Map<String, String> ofSession = new HashMap<>(DEFAULTS);
  private final Map<String, String> ofTransaction = new HashMap<>();

  void set(String anyCase, String value, boolean isLocal) throws SqlError {
    String name = anyCase.toLowerCase(Locale.ROOT);
    String actual = value.equals("default") ? defaultOf(name) : value;
    boolean hasEffect = DEFAULTS.containsKey(name) || DEFAULTS.containsKey("default_" + name);
    if (!hasEffect && !HARMLESS.matcher(name).matches()) {
      System.out.println("WARNING: the setting " + name + " has no effect in the stand-in");
    }
    if (name.endsWith(ISOLATION) || name.endsWith(READ_ONLY)) {
      actual = actual.toLowerCase(Locale.ROOT);
    }
    if (name.endsWith("_timeout") && actual.matches("[1-9]\\d*")) {
      // Hibernate reads the value back, and expects a unit.
      actual += "ms";
    }
    if (hasEffect && !isValid(name, actual)) {
      throw new SqlError("22023", "invalid value for parameter \"" + name + "\": " + value);
    }
    ofTransaction.remove(name);
    (isLocal || name.startsWith("transaction_") ? ofTransaction : ofSession).put(name, actual);
  }

  private static String defaultOf(String name) {
    return DEFAULTS.getOrDefault(name, DEFAULTS.getOrDefault("default_" + name, ""));
  }

  private static boolean isValid(String name, String value) {
    if (name.endsWith(ISOLATION)) {
      return value.matches("serializable|repeatable read|read (un)?committed");
    }
    return !name.endsWith("_timeout") || DURATION.matcher(value).matches();
  }

  /** Returns the value, or the empty string for an unknown setting. */
  String get(String name) {
    String ofDefault = ofSession.getOrDefault("default_" + name, "");
    return ofTransaction.getOrDefault(name, ofSession.getOrDefault(name, ofDefault));
  }

  /** Returns a timeout, where 0 means none. */
  long millis(String name) {
    Matcher duration = DURATION.matcher(get(name));
    if (!duration.matches()) {
      return 0;
    }
    return Long.parseLong(duration.group(1))
        * switch (duration.group(2)) {
          case "s" -> 1000;
          case "min" -> 60_000;
          case "h" -> 3_600_000;
          default -> 1;
        };
  }

  /** Returns the first schema of the search path, which is the only one that is searched. */
  String schema() {
    return get(SEARCH_PATH).replaceAll("^\"\\$user\"\\s*,|,.*|[\"'\\s]", "");
  }

  void endTransaction() {
    ofTransaction.clear();
  }
}
