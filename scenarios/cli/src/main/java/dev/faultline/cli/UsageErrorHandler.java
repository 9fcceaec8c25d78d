package dev.faultline.cli;

import dev.faultline.output.support.FamilyOptions;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.scenario.tree.WordListFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Formats a usage error as one line, with a spelling suggestion and a pointer to the help. */
final class UsageErrorHandler {
  private UsageErrorHandler() {}

  static String explain(ParameterException exception, String program) {
    CommandLine command = exception.getCommandLine();
    String help = invocation(command, program) + " --help";
    return "faultline: " + problem(exception, command) + " ('" + help + "' explains)";
  }

  private static String invocation(CommandLine command, String program) {
    CommandLine parent = command.getParent();
    return parent == null ? program : invocation(parent, program) + " " + command.getCommandName();
  }

  private static String problem(ParameterException exception, CommandLine command) {
    if (exception instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      return unknown(unmatched.getUnmatched().getFirst(), command);
    }
    ArgSpec argument = exception.getArgSpec();
    if (argument != null && argument.type().isEnum() && exception.getValue() != null) {
      return notAmong(argument, exception.getValue());
    }
    String message = String.valueOf(exception.getMessage());
    String line = message.lines().findFirst().orElse("");
    return line.isEmpty()
        ? line
        : line.substring(0, 1).toLowerCase(Locale.ROOT) + line.substring(1);
  }

  private static String unknown(String word, CommandLine command) {
    if (takesScenario(command) && FamilyOptions.describesScenario(word.split("=", 2)[0])) {
      return "'"
          + word
          + "' is an option of test, run and fuzz; this command takes the scenario file that test writes, and names in its row 'scenario'";
    }
    if (word.startsWith("-")) {
      List<String> names =
          command.getCommandSpec().options().stream()
              .filter(option -> !option.hidden())
              .flatMap(option -> Arrays.stream(option.names()))
              .toList();
      return "there is no option '" + word + "'" + SpellingSuggester.hint(word, names);
    }
    // The help omits hidden commands.
    Set<String> names = command.getHelp().subcommands().keySet();
    return names.isEmpty()
        ? "'" + word + "' is an unexpected extra argument"
        : "there is no command '" + word + "'" + SpellingSuggester.hint(word, names);
  }

  private static boolean takesScenario(CommandLine command) {
    return command.getCommandSpec().positionalParameters().stream()
        .anyMatch(parameter -> parameter.paramLabel().contains("SCENARIO"));
  }

  private static String notAmong(ArgSpec argument, String word) {
    List<String> names =
        Arrays.stream(argument.type().getEnumConstants()).map(Object::toString).toList();
    String place = argument instanceof OptionSpec option ? option.longestName() + ": " : "";
    return place
        + "expected "
        + WordListFormatter.either(names)
        + ", got '"
        + word
        + "'"
        + SpellingSuggester.hint(word, names);
  }
}
