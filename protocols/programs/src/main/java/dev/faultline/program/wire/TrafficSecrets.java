package dev.faultline.program.wire;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Masks passwords and other credentials in the traffic of programs. */
public final class TrafficSecrets {
  public static final String MASK = "***";

  private static final String PASSWORD =
      "passw(?:or)?d|passphrase|pwd|secret|credential|(?:access|api|auth|private|refresh)[_-]?(?:key|token)";

  /** These further names are harmless in SQL, which has fencing tokens and authors. */
  private static final String PARAMETER =
      "(?:"
          + PASSWORD
          + "|token|signature|session|(?<![a-z])(?:pass|auth|authorization|jwt|sig)(?![a-z]))"
          + "[\\w.%\\]-]{0,40}+";

  private static final String URL_PASSWORD = "(://[^\\s/:@]{0,200}+:)[^\\s/@]{1,200}+(?=@)";

  private static final Pattern MENTION =
      Pattern.compile(PASSWORD + "|" + URL_PASSWORD, Pattern.CASE_INSENSITIVE);

  private static final Pattern IN_URL =
      Pattern.compile("(" + PARAMETER + "=)[^&\\s]*+|" + URL_PASSWORD, Pattern.CASE_INSENSITIVE);

  private static final Pattern BEFORE_SECRET =
      Pattern.compile(
          String.join(
              "|",
              "(?:authorization|cookie): ?",
              PARAMETER + "[\"']? ?[=:] ?",
              "password\\s",
              // HTTP/2 sends the name of the header as an index.
              "(?:bearer|basic) ",
              "://[^\\s/:@]*+:(?![0-9]*+(?:[/\\s]|$))",
              // PostgreSQL's password and SASL messages, and the AUTH of Redis.
              "^(?-i:[pR])(?=\\x00\\x00)",
              "\nAUTH\r\n"),
          Pattern.CASE_INSENSITIVE);

  private TrafficSecrets() {}

  /** Returns whether a text names a password or has a URL with one, so that any value may be it. */
  public static boolean areNamedIn(String text) {
    return MENTION.matcher(text).find();
  }

  /** Masks the password of a URL, and the values of its parameters that are named like secrets. */
  public static String maskUrl(String url) {
    return IN_URL.matcher(url).replaceAll("$1$2" + MASK);
  }

  /** Masks undecoded bytes from the first secret on, because it is not known where that ends. */
  public static String maskBytes(String bytes) {
    Matcher before = BEFORE_SECRET.matcher(bytes);
    return before.find() ? bytes.substring(0, before.end()) + MASK : bytes;
  }
}
