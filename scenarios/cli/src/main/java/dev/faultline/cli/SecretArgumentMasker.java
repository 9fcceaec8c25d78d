package dev.faultline.cli;

import dev.faultline.comparison.ComparedScenarios;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CommandLines;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioOptionsPlugin;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.scenario.file.SecretExtractor;
import dev.faultline.scenario.file.SecretOverrideMasker;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.sweep.Variation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Removes secrets from the command line before any command sees it, so that none can print them or
 * store them.
 */
final class SecretArgumentMasker {
  private static final List<String> OPTIONS = List.of("--set", "--with", "--vary");

  private final SecretOverrideMasker mask;
  private final SecretExtractor extractor;

  /**
   * A command line without secrets.
   *
   * @param secrets the values that the arguments refer to
   * @param warnings tell the user the variables of new references
   */
  record Masked(List<String> arguments, SecretVariables secrets, List<String> warnings) {}

  private SecretArgumentMasker(Supplier<Protocols> protocols, SecretVariables known) {
    this.mask = new SecretOverrideMasker(protocols);
    this.extractor = new SecretExtractor(protocols, known);
  }

  /** Hides the secrets that no run uses, and replaces the others by references. */
  static Masked masked(ParseResult parsed, SecretVariables known) {
    SecretArgumentMasker mask =
        new SecretArgumentMasker(
            () -> classPath(parsed).map(ClassPathOption::protocols).orElseGet(Protocols::installed),
            known);
    List<String> arguments = mask.masked(parsed.expandedArgs());
    CommandSpec command = parsed.asCommandLineList().getLast().getCommandSpec();
    for (ScenarioOptionsPlugin family : PluginLoader.providers(ScenarioOptionsPlugin.class)) {
      arguments = new ProgramSecretMasker(family, mask.extractor).masked(command, arguments);
    }
    return new Masked(arguments, mask.extractor.variables(), mask.extractor.warnings());
  }

  /** Returns the option through which the parsed command gets its protocols, if it has one. */
  static Optional<ClassPathOption> classPath(ParseResult parsed) {
    return CommandLines.mixin(parsed, ClassPathOption.class);
  }

  private List<String> masked(List<String> arguments) {
    List<String> masked = new ArrayList<>();
    String previous = "";
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      String name = argument.substring(0, Math.max(0, equals));
      if (OPTIONS.contains(previous)) {
        masked.add(masked(previous, argument));
      } else if (OPTIONS.contains(name)) {
        masked.add(name + "=" + masked(name, argument.substring(equals + 1)));
      } else {
        masked.add(argument);
      }
      previous = argument;
    }
    return masked;
  }

  private String masked(String option, String value) {
    return switch (option) {
      case "--with" -> variant(value);
      case "--vary" -> variation(value);
      default -> setting(value);
    };
  }

  private String setting(String override) {
    String[] parts = mask.masked(override).split("=", 2);
    return parts.length < 2 ? override : parts[0] + "=" + extractor.extracted(parts[0], parts[1]);
  }

  private String variant(String text) {
    List<String> settings = ComparedScenarios.settingsOf(text);
    List<String> masked = settings.stream().map(this::setting).toList();
    return masked.equals(settings) ? text : String.join(" ", masked);
  }

  private String variation(String text) {
    String path = text.substring(0, Math.max(0, text.indexOf('=')));
    List<String> values;
    try {
      values = new Variation(text).items();
    } catch (InputException malformed) {
      if (mask.hides(path)
          || SecretKeyDetector.isSecretText(path)
          || SecretKeyDetector.areIn(text)) {
        throw new ScenarioException(
            "--vary "
                + path
                + ": cannot split the values at their commas; put each password in quotes");
      }
      return text; // the command reports it
    }
    // The points of a sweep must differ, even if their runs do not.
    List<String> masked =
        IntStream.range(0, values.size())
            .mapToObj(
                i -> mask.masked(path, values.get(i), SecretKeyDetector.HIDDEN + "-" + (i + 1)))
            .map(value -> extractor.extracted(path, value))
            .toList();
    return masked.equals(values) ? text : path + "=" + String.join(",", masked);
  }
}
