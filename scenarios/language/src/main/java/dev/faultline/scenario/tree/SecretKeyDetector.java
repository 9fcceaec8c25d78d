package dev.faultline.scenario.tree;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes passwords and keys by the names of their settings, to keep them out of messages. */
public final class SecretKeyDetector {
  /** What is shown in place of a secret. It is a valid value that needs no quotes in a shell. */
  public static final String HIDDEN = "hidden";

  /** How the names of the environment variables that hold secrets begin. */
  public static final String VARIABLE_PREFIX = "FAULTLINE_SECRET_";

  private static final Pattern REFERENCE = Pattern.compile("\\$" + VARIABLE_PREFIX + "[A-Z0-9_]*");

  private static final String NAME =
      "(?i:pas+w(?:or)?d|secret|credential|jaas\\.config|keystore\\.key|user\\.info"
          + "|requirepass|(?:master|primary)auth|(?:access|account|api|private)[._-]?key)[\\w.-]{0,200}";

  /** These further endings name a secret only if its value is text: a token can be a number. */
  private static final String TEXT_NAME =
      "(?:" + NAME + "|(?i:token|passphrase|(?<![a-z])(?:pass|pwd))(?![\\w.-]))";

  private static final Pattern SECRET_TEXT = Pattern.compile(TEXT_NAME);
  private static final Pattern OPTION = Pattern.compile("-[\\w.-]{0,200}?" + TEXT_NAME);

  /** Matches {@code password=x}, {@code "token": "x"} and the {@code ://user:x@} of a URL. */
  private static final Pattern EMBEDDED =
      Pattern.compile(
          TEXT_NAME + "['\"]?[ \\t]*[=:][ \\t]*['\"]?([^\\s'\"&;,]+)|://[^\\s/:@]*:([^\\s/@]+)@");

  private static final Pattern SECRET_NAME = Pattern.compile(NAME);
  private static final Pattern KEY = Pattern.compile(NAME + "['\"]?\\s*:");
  private static final Pattern ANY_KEY = Pattern.compile("(?<![\\w.-])([\\w.-]++)['\"]?\\s*+:");

  /** The value may contain spaces, so it ends only where a message goes on or a quote ends. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "("
              + NAME
              + "=)(?!\\$"
              + VARIABLE_PREFIX
              + "|"
              + HIDDEN
              + "(-[0-9]+)?([ :']|$)).+?(?=: |' |'$|$)");

  private SecretKeyDetector() {}

  /** Returns whether a key or a path names a secret. */
  public static boolean isSecret(String name) {
    return SECRET_NAME.matcher(name).find();
  }

  /** Returns whether the key of a text setting names a secret. */
  public static boolean isSecretText(String key) {
    return SECRET_TEXT.matcher(key).find();
  }

  /** Returns whether a program's argument, such as {@code --password}, precedes a secret. */
  public static boolean isSecretOption(String argument) {
    return OPTION.matcher(argument).matches();
  }

  /** Returns the secrets inside a text, such as an argument, a URL or a configuration file. */
  public static List<String> valuesIn(String text) {
    return EMBEDDED
        .matcher(text)
        .results()
        .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
        .toList();
  }

  /** Returns whether a text stands for the value of a secret's environment variable. */
  public static boolean isReference(String text) {
    return REFERENCE.matcher(text).matches();
  }

  /** Returns whether YAML text seems to have the key of a secret. */
  public static boolean areIn(String yaml) {
    return KEY.matcher(yaml).find();
  }

  /** Returns the keys in YAML text, its comments included, that seem to be those of secrets. */
  public static List<String> keysIn(String yaml) {
    return ANY_KEY
        .matcher(yaml)
        .results()
        .map(key -> key.group(1))
        .filter(SecretKeyDetector::isSecret)
        .toList();
  }

  /** Hides the value of each {@code name=value} in a message whose name is that of a secret. */
  public static String masked(String message) {
    return ASSIGNMENT.matcher(message).replaceAll("$1" + HIDDEN);
  }

  /** Replaces a syntax error in the value of a secret, because the parser quotes the input. */
  static InputException masked(InputException error, String yaml) {
    Place place = error.place();
    String line = yaml.lines().skip(Math.max(0, place.line() - 1)).findFirst().orElse("");
    return areIn(line.substring(0, Math.clamp(place.column(), 0, line.length())))
        ? new InputException(
            place, "not YAML, in a line with a secret; put a value with symbols in single quotes")
        : error;
  }
}
