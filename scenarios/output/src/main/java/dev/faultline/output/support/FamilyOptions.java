package dev.faultline.output.support;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.ScenarioOptionsPlugin;
import dev.faultline.scenario.ScenarioOptionsPlugin.Option;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.loading.PluginLoader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Adds the options of each {@link ScenarioOptionsPlugin} to a command, and reads their values. */
public final class FamilyOptions implements IModelTransformer {

  @Override
  public CommandSpec transform(CommandSpec command) {
    for (ScenarioOptionsPlugin family : PluginLoader.providers(ScenarioOptionsPlugin.class)) {
      // picocli may apply a transformer more than once.
      if (command.findOption(family.options().getFirst().name()) == null) {
        ArgGroupSpec.Builder group =
            ArgGroupSpec.builder().validate(false).heading("%n" + family.heading() + ":%n");
        family.options().forEach(option -> group.addArg(specOf(option)));
        command.addArgGroup(group.build());
      }
    }
    return command;
  }

  /** Adds only the {@linkplain #isProgramOption options that say what is executed}. */
  public static final class ProgramOnly implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      for (Option option : programOptions()) {
        if (command.findOption(option.name()) == null) {
          command.addOption(specOf(option));
        }
      }
      return command;
    }
  }

  /** Returns whether a word names an option of a family. */
  public static boolean describesScenario(String word) {
    return PluginLoader.providers(ScenarioOptionsPlugin.class).stream()
        .flatMap(family -> family.options().stream())
        .anyMatch(option -> option.names().contains(word));
  }

  /** Returns whether an option says what is executed, which only the user may do, and no file. */
  public static boolean isProgramOption(String name) {
    return programOptions().stream().anyMatch(option -> option.name().equals(name));
  }

  /** Returns the {@linkplain #isProgramOption program options} of a parsed command. */
  public static List<String> programArguments(CommandSpec command, List<String> trailing) {
    List<String> words = new ArrayList<>();
    for (ScenarioOptionsPlugin family : PluginLoader.providers(ScenarioOptionsPlugin.class)) {
      Map<Option, List<String>> given = given(family, command, trailing);
      given.keySet().retainAll(programOptions());
      words.addAll(words(given));
    }
    return words;
  }

  private static List<Option> programOptions() {
    return PluginLoader.providers(ScenarioOptionsPlugin.class).stream()
        .flatMap(family -> Stream.of(family.options().getFirst(), family.trailingArguments()))
        .toList();
  }

  private static OptionSpec specOf(Option option) {
    OptionSpec.Builder spec =
        OptionSpec.builder(option.names().toArray(String[]::new)).description(option.description());
    if (option.label().isEmpty()) {
      return spec.type(boolean.class).arity("0").build();
    }
    return spec.paramLabel(option.label().get())
        .type(option.repeats() ? String[].class : String.class)
        .arity("1")
        .build();
  }

  /**
   * Returns the scenario that the options of a parsed command describe, if it has any of them.
   *
   * @param arguments the command's positional arguments, which then name no scenario; with a
   *     scenario file among them, the options are {@linkplain #programOverrides overrides} instead
   * @throws ParameterException for a bad value
   */
  public static Optional<TranslatedScenario> read(CommandSpec command, List<String> arguments)
      throws IOException {
    for (ScenarioOptionsPlugin family : PluginLoader.providers(ScenarioOptionsPlugin.class)) {
      Map<Option, List<String>> given = given(family, command, arguments);
      if (given.isEmpty()) {
        continue;
      }
      Option first = family.options().getFirst();
      if (!given.containsKey(first)) {
        throw new ParameterException(
            command.commandLine(),
            given.keySet().iterator().next().name()
                + " needs "
                + first.name()
                + (arguments.isEmpty() ? "" : "; to change a scenario, use --set"));
      }
      if (hasScenarioFile(command, arguments)) {
        return Optional.empty();
      }
      try {
        List<Diagnostic> ofWords = family.diagnoseWords(beforeDoubleDash(command, arguments));
        return Optional.of(new TranslatedScenario(family.translate(given), words(given), ofWords));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(command.commandLine(), e.getMessage(), e);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the overrides with which a command's scenario files execute the program that its
   * options name; none unless it has both.
   *
   * @param arguments the command's positional arguments
   * @throws ParameterException for a bad value, and for options or files that do not fit
   */
  public static List<String> programOverrides(
      CommandSpec command, List<String> arguments, CliEnvironment environment) {
    List<String> all = new ArrayList<>();
    for (ScenarioOptionsPlugin family : PluginLoader.providers(ScenarioOptionsPlugin.class)) {
      Map<Option, List<String>> given = given(family, command, arguments);
      if (!given.containsKey(family.options().getFirst()) || !hasScenarioFile(command, arguments)) {
        continue;
      }
      try {
        requireOnlyProgramOptions(given);
        arguments.forEach(argument -> requireScenarioOf(family, argument, environment));
        all.addAll(family.programOverrides(given));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(command.commandLine(), e.getMessage(), e);
      }
    }
    return all;
  }

  private static void requireOnlyProgramOptions(Map<Option, List<String>> given) {
    for (Option option : given.keySet()) {
      if (!isProgramOption(option.name())) {
        throw new IllegalArgumentException(
            option.name()
                + " cannot be combined with a scenario file; leave it out, or change the scenario with --set");
      }
    }
  }

  private static void requireScenarioOf(
      ScenarioOptionsPlugin family, String argument, CliEnvironment environment) {
    String program = family.options().getFirst().name();
    String pass = "to pass it to the program, use " + family.trailingArguments().name();
    if (!isScenarioFile(argument)) {
      throw new IllegalArgumentException(
          "'" + argument + "' is an unexpected argument beside a scenario file; " + pass);
    }
    Optional<String> protocol = ScenarioLoader.protocol(environment.findScenario(argument));
    if (!protocol.equals(Optional.of(family.protocol()))) {
      throw new IllegalArgumentException(
          program
              + ": expected a scenario of "
              + family.protocol()
              + ", got "
              + argument
              + protocol.map(other -> ", one of " + other).orElse("; " + pass));
    }
  }

  private static boolean hasScenarioFile(CommandSpec command, List<String> arguments) {
    return beforeDoubleDash(command, arguments).stream().anyMatch(FamilyOptions::isScenarioFile);
  }

  private static boolean isScenarioFile(String word) {
    return word.endsWith(".yaml") || word.endsWith(".yml");
  }

  private static List<String> beforeDoubleDash(CommandSpec command, List<String> arguments) {
    List<String> all =
        command.root().commandLine().getParseResult() == null
            ? List.of()
            : command.root().commandLine().getParseResult().expandedArgs();
    int after = all.contains("--") ? all.size() - all.indexOf("--") - 1 : 0;
    return arguments.subList(0, Math.max(0, arguments.size() - after));
  }

  /** Returns the error for a command with neither a scenario nor options in its place. */
  public static ParameterException missingScenario(CommandSpec command) {
    return new ParameterException(
        command.commandLine(),
        PluginLoader.providers(ScenarioOptionsPlugin.class).stream()
            .map(family -> " or " + family.options().getFirst().name())
            .collect(Collectors.joining("", "Missing required parameter: 'SCENARIO'", "")));
  }

  private static Map<Option, List<String>> given(
      ScenarioOptionsPlugin family, CommandSpec command, List<String> trailing) {
    Map<Option, List<String>> given = new LinkedHashMap<>();
    for (Option option : family.options()) {
      OptionSpec spec = command.findOption(option.name());
      List<String> values = spec == null ? List.of() : spec.originalStringValues();
      if (!values.isEmpty()) {
        given.put(option, new ArrayList<>(option.label().isPresent() ? values : List.of()));
      }
    }
    if (given.containsKey(family.options().getFirst())
        && !trailing.isEmpty()
        && !hasScenarioFile(command, trailing)) {
      given.computeIfAbsent(family.trailingArguments(), any -> new ArrayList<>()).addAll(trailing);
    }
    return given;
  }

  /** Returns arguments with the same meaning, which other options may follow. */
  private static List<String> words(Map<Option, List<String>> given) {
    List<String> words = new ArrayList<>();
    given.forEach((option, values) -> {
      if (values.isEmpty()) {
        words.add(option.name());
      }
      for (String value : values) {
        // On its own, such a value would be taken for an option or a file of arguments.
        words.addAll(
            value.startsWith("-") || value.startsWith("@")
                ? List.of(option.name() + "=" + value)
                : List.of(option.name(), value));
      }
    });
    return words;
  }
}
