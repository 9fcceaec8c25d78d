package dev.faultline.protocols.stream.config;

import dev.faultline.values.DataSize;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.RealSystemValueSyntax;
import dev.faultline.values.SettingsRequest;
import dev.faultline.values.TranslatedSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Flink's former names of options, its syntax for values, and the formats of its files. */
final class FlinkOptionCatalog implements PropertyKeyCatalog {
  private static final RealSystemValueSyntax SIZE_IN_FILE = sizes("");

  private static final Map<Class<?>, RealSystemValueSyntax> SYNTAX =
      Map.of(
          Duration.class,
              new RealSystemValueSyntax(
                  Pattern.compile(
                      "([0-9]{1,15}) *"
                          + anyCase(
                              "(|d|h|m|s|min|ms|ns|(?:(?:nano|micro|milli)(?:second)?|sec|second|minute|hour|day)s?)")),
                  match ->
                      duration(
                          Long.parseLong(match.group(1)), match.group(2).toLowerCase(Locale.ROOT))),
          // In a scenario, kB, MB and GB are decimal.
          DataSize.class, sizes("(?![kMG]B)"),
          CheckpointingMode.class,
              new RealSystemValueSyntax(
                  Pattern.compile(anyCase("exactly_once|at_least_once")),
                  match -> match.group().toUpperCase(Locale.ROOT)),
          RestartStrategy.class,
              new RealSystemValueSyntax(
                  Pattern.compile("off|disable|(fixed|exponential)delay"),
                  match -> match.group(1) == null ? "none" : match.group(1) + "-delay"));

  @Override
  public String currentName(String key) {
    return switch (key) {
      case "restart-strategy", "high-availability" -> key + ".type";
      case "execution.checkpointing.unaligned" -> key + ".enabled";
      case "execution.buffer-timeout" -> key + ".interval";
      default -> key;
    };
  }

  /** Outside a file, a former key is refused with its current name. */
  @Override
  public Optional<String> placeOf(String key) {
    String current = currentName(key);
    return current.equals(key)
        ? Optional.empty()
        : Optional.of("under its current name " + current);
  }

  @Override
  public Optional<RealSystemValueSyntax> syntaxOf(Class<?> type) {
    return Optional.ofNullable(SYNTAX.get(type));
  }

  @Override
  public Optional<RealSystemValueSyntax> syntaxInFile(Class<?> type) {
    return type == DataSize.class ? Optional.of(SIZE_IN_FILE) : Optional.empty();
  }

  @Override
  public TranslatedSettings translate(SettingsRequest request) {
    return FlinkDeploymentReader.reads(request.file())
        ? new FlinkDeploymentReader().read(request.file())
        : PropertyKeyCatalog.super.translate(request);
  }

  /** Any type of high availability but NONE, also the name of a factory, recovers the job. */
  @Override
  public Optional<String> confirmedBy(String key, String value) {
    if (value.isBlank()) {
      return Optional.empty();
    }
    return switch (key) {
      case "high-availability.type" ->
          value.equalsIgnoreCase("none") ? Optional.empty() : Optional.of("high-availability.*");
      case "taskmanager.resource-id" -> Optional.of(key);
      default -> Optional.empty();
    };
  }

  /** The patterns of a JSON schema have no flag for this. */
  private static String anyCase(String pattern) {
    return Pattern.compile("[a-z]")
        .matcher(pattern)
        .replaceAll(letter -> "[" + letter.group() + letter.group().toUpperCase(Locale.ROOT) + "]");
  }

  private static String duration(long amount, String unit) {
    if (unit.isEmpty() || unit.equals("ms") || unit.startsWith("milli")) {
      return amount + "ms";
    }
    if (unit.startsWith("n") || unit.startsWith("micro")) {
      return amount + (unit.startsWith("n") ? "ns" : "us");
    }
    return unit.startsWith("d") ? 24 * amount + "h" : amount + unit.substring(0, 1);
  }

  private static RealSystemValueSyntax sizes(String exceptUnits) {
    return new RealSystemValueSyntax(
        Pattern.compile(
            "([0-9]{1,15}) *" + exceptUnits + anyCase("(|k|m|g)(?:b|(?:ibi|ebi)?bytes)?")),
        match -> size(match.group(1), match.group(2)));
  }

  /** Flink's units are powers of 1024. */
  private static String size(String amount, String prefix) {
    return amount + (prefix.isEmpty() ? "B" : prefix.toUpperCase(Locale.ROOT) + "iB");
  }
}
