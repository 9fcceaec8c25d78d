package dev.faultline.scenario.tree;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes passwords and keys by the names of their settings, to keep them out of messages. */
public final class Secrets {
  /** What is shown in place of a secret. It is a valid value that needs no quotes in a shell. */
  public static final String HIDDEN = "hidden";

  private static final String NAME =
      "(?i:pas+w(?:or)?d|secret|credential|jaas\\.config|keystore\\.key|user\\.info"
          + "|(?:access|account|api|private)[._-]?key)[\\w.-]{0,200}";

  private static final Pattern SECRET_NAME = Pattern.compile(NAME);
  private static final Pattern KEY = Pattern.compile(NAME + "['\"]?\\s*:");
  private static final Pattern ANY_KEY = Pattern.compile("(?<![\\w.-])([\\w.-]++)['\"]?\\s*+:");

  /** The value may contain spaces, so it ends only where a message goes on or a quote ends. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(" + NAME + "=)(?!" + HIDDEN + "(-[0-9]+)?([ :']|$)).+?(?=: |' |'$|$)");

  private Secrets() {}

  /** Returns whether a key or a path names a secret. */
  public static boolean isSecret(String name) {
    return SECRET_NAME.matcher(name).find();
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
        .filter(Secrets::isSecret)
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
