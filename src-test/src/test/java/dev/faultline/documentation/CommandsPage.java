package dev.faultline.documentation;

import dev.faultline.cli.InProcess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Generates {@code docs/reference/commands.md} from picocli's model. Only the first command that
 * has an option or a list of exit codes describes it, and later commands refer to that one. The
 * options of Maelstrom have a page of their own.
 */
final class CommandsPage {
  private static final String HEAD =
      """
      # Commands

      <!-- Generated from the commands by CommandsPageTest. -->

      `./faultline help COMMAND` and `./faultline COMMAND --help` print examples and the same descriptions, with the common options first. `--version` prints the version.
      Every command exits with 64 after bad usage or bad input, and with 70 after an internal error or if it cannot write its results.
      """;

  private static final String MAELSTROM_HEAD =
      """
      # Options of Maelstrom

      <!-- Generated from the commands by CommandsPageTest. -->

      [`run`](commands.md#run), [`test`](commands.md#test) and [`fuzz`](commands.md#fuzz) take these options in place of a scenario,
      to [test a node for Maelstrom](../guides/maelstrom.md). Only `./faultline test --help` lists them.

      """;

  private static final Set<String> COMMON_EXIT_CODES = Set.of("64", "70");

  /** Options, paths, patterns and settings, which Markdown must not interpret. */
  private static final Pattern CODE =
      Pattern.compile("--set [\\w.]+=[\\w%]+|(?<![\\w'-])--[a-z][a-z-]*|\\S*[<*]\\S*(?<![,;.])");

  /** The command that first had each description. */
  private final Map<String, CommandSpec> describedBy = new HashMap<>();

  private CommandsPage() {}

  static String text() {
    CommandsPage page = new CommandsPage();
    return HEAD + commands().stream().map(page::section).collect(Collectors.joining());
  }

  static String maelstromOptions() {
    return MAELSTROM_HEAD
        + commands().stream()
            .flatMap(command -> shownArguments(command).stream())
            .filter(CommandsPage::isOfMaelstrom)
            .map(argument -> item(argument) + "\n")
            .distinct()
            .collect(Collectors.joining());
  }

  /** Returns the commands that the help shows, each followed by its subcommands. */
  static List<CommandSpec> commands() {
    return below(InProcess.parse(List.of()).commandSpec()).toList();
  }

  private static Stream<CommandSpec> below(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(command -> !command.usageMessage().hidden())
        .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
  }

  static String name(CommandSpec command) {
    return command.qualifiedName().replaceFirst("^faultline ", "");
  }

  private String section(CommandSpec command) {
    List<String> paragraphs = new ArrayList<>();
    paragraphs.add("## " + name(command));
    paragraphs.add(prose(command.usageMessage().description(), "\n"));
    paragraphs.addAll(arguments(command));
    paragraphs.addAll(notes(command));
    paragraphs.add(exitCodes(command));
    return paragraphs.stream()
        .map(paragraph -> "\n" + paragraph + "\n")
        .collect(Collectors.joining());
  }

  private List<String> arguments(CommandSpec command) {
    List<ArgSpec> arguments = shownArguments(command);
    List<String> items = new ArrayList<>();
    Map<CommandSpec, List<String>> byEarlierCommand = new LinkedHashMap<>();
    for (ArgSpec argument : arguments.stream().filter(each -> !isOfMaelstrom(each)).toList()) {
      earlier(item(argument), command)
          .ifPresentOrElse(
              other ->
                  byEarlierCommand
                      .computeIfAbsent(other, first -> new ArrayList<>())
                      .add("`" + label(argument) + "`"),
              () -> items.add(item(argument)));
    }
    List<String> paragraphs = new ArrayList<>();
    if (!items.isEmpty()) {
      paragraphs.add(String.join("\n", items));
    }
    byEarlierCommand.forEach((other, labels) ->
        paragraphs.add("As for " + link(other) + ": " + String.join(", ", labels) + "."));
    if (arguments.stream().anyMatch(CommandsPage::isOfMaelstrom)) {
      paragraphs.add("It also takes the [options of Maelstrom](maelstrom-options.md).");
    }
    return paragraphs;
  }

  private static List<ArgSpec> shownArguments(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(),
            command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp()))
        .filter(argument -> !argument.hidden())
        .toList();
  }

  private static boolean isOfMaelstrom(ArgSpec argument) {
    return Optional.ofNullable(argument.group())
        .map(ArgGroupSpec::heading)
        .filter(heading -> heading.contains("Maelstrom"))
        .isPresent();
  }

  private static String item(ArgSpec argument) {
    return "- `%s`: %s".formatted(syntax(argument), prose(argument.description(), " "));
  }

  private static String syntax(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() == 0 ? "" : "=" + option.paramLabel();
      return Arrays.stream(option.names())
              .sorted(Comparator.comparingInt(String::length))
              .collect(Collectors.joining("`, `"))
          + value;
    }
    return label(argument);
  }

  private static String label(ArgSpec argument) {
    if (argument instanceof PositionalParamSpec) {
      String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
      return argument.required() ? label : "[" + label + "]";
    }
    return ((OptionSpec) argument).longestName();
  }

  /** Returns the paragraphs after the options, such as a list of formats, without the examples. */
  private static List<String> notes(CommandSpec command) {
    return Arrays.stream(String.join("\n", command.usageMessage().footer()).split("\n\n"))
        .map(String::strip)
        .filter(note -> !note.isEmpty() && !note.startsWith("Example"))
        .map(note -> "```text\n" + note.formatted() + "\n```")
        .toList();
  }

  private String exitCodes(CommandSpec command) {
    String codes =
        command.usageMessage().exitCodeList().entrySet().stream()
            .filter(code -> !COMMON_EXIT_CODES.contains(code.getKey()))
            .map(code -> "**%s** %s".formatted(code.getKey(), prose(code.getValue())))
            .collect(Collectors.joining("; "));
    String text =
        earlier(codes, command)
            .filter(other -> codes.contains(";"))
            .map(other -> "as for " + link(other))
            .orElse(codes);
    return "Exit codes: " + text + ".";
  }

  private Optional<CommandSpec> earlier(String description, CommandSpec command) {
    return Optional.ofNullable(describedBy.putIfAbsent(description, command));
  }

  private static String link(CommandSpec command) {
    return "[`%s`](#%s)".formatted(name(command), name(command).replace(' ', '-'));
  }

  /** Picocli's descriptions are format strings. */
  private static String prose(String[] lines, String separator) {
    return prose(String.join(separator, lines).replaceAll("%n|\n", separator).replace("%%", "%"));
  }

  private static String prose(String text) {
    return CODE.matcher(text)
        .replaceAll(code -> Matcher.quoteReplacement("`" + code.group() + "`"));
  }
}
