package dev.faultline.cli;

import dev.faultline.output.terminal.Rows;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;

/**
 * The section of {@code --help} that lists subcommands: the common ones, then the others' names.
 */
final class CommandListHelp {
  private static final int NAME_WIDTH = 12;
  private static final int PURPOSE_WIDTH = 23;

  private static final List<String> COMMON_COMMANDS =
      List.of(
          "list", "run", "fuzz", "explain", "replay", "debug", "compare", "sweep", "check", "new");

  private static final List<Group> OTHER_COMMANDS =
      List.of(
          new Group("Test a Maelstrom node", List.of("test")),
          new Group("Search for bugs", List.of("explore", "tolerates", "score", "merge")),
          new Group("Study a failure", List.of("shrink", "trace", "likelihood", "bisect")),
          new Group("Write scenarios", List.of("show", "validate", "import", "schema")));

  private record Group(String purpose, List<String> commands) {}

  private CommandListHelp() {}

  static String commands(Help help) {
    Map<String, Help> commands = help.subcommands();
    if (commands.isEmpty()) {
      return "";
    }
    if (help.commandSpec().parent() != null) {
      return String.format(Locale.ROOT, "%nCommands:%n%s", described(commands.values()));
    }
    List<Help> common =
        COMMON_COMMANDS.stream().map(commands::get).filter(Objects::nonNull).toList();
    return String.format(
        Locale.ROOT,
        "%nCommon commands:%n%s%nOther commands:%n%s",
        described(common),
        others(help));
  }

  private static String described(Collection<Help> commands) {
    return commands.stream().map(CommandListHelp::described).collect(Collectors.joining());
  }

  private static String described(Help command) {
    String name = command.commandSpec().name();
    return String.format(
        Locale.ROOT,
        "  %s%s%s%n",
        command.colorScheme().commandText(name),
        " ".repeat(Math.max(1, NAME_WIDTH - name.length())),
        command.commandSpec().usageMessage().description()[0]);
  }

  private static String others(Help help) {
    List<String> remaining = new ArrayList<>(help.subcommands().keySet());
    remaining.removeAll(COMMON_COMMANDS);
    StringBuilder text = new StringBuilder();
    for (Group group : OTHER_COMMANDS) {
      List<String> names = group.commands().stream().filter(remaining::contains).toList();
      remaining.removeAll(names);
      text.append(named(help, group.purpose(), names));
    }
    // A command that is in no group, such as a plugin's, must not disappear.
    return text.append(named(help, "Miscellaneous", remaining)).toString();
  }

  private static String named(Help help, String purpose, List<String> commands) {
    String names =
        commands.stream()
            .map(name -> help.colorScheme().commandText(name).toString())
            .collect(Collectors.joining(", "));
    return names.isEmpty()
        ? ""
        : String.format(Locale.ROOT, "  %s%s%n", Rows.pad(purpose, PURPOSE_WIDTH), names);
  }
}
