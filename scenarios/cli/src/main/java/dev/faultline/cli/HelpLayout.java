package dev.faultline.cli;

import dev.faultline.cli.support.ExitCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of {@code --help}: grouped commands, then examples, then the exit codes. */
final class HelpLayout {
  private static final int WIDTH = 96;
  private static final int COMMAND_WIDTH = 22;
  private static final String NEWLINE = System.lineSeparator();

  /** The commands that run no simulation. */
  private static final Set<String> WITHOUT_VERDICT =
      Set.of(
          "show",
          "validate",
          "new",
          "import",
          "kubernetes",
          "traces",
          "schema",
          "generate-completion");

  private HelpLayout() {}

  private static Map<String, List<String>> groups() {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    groups.put("Run", List.of("run", "test", "replay", "compare", "sweep"));
    groups.put(
        "Find",
        List.of("fuzz", "explore", "merge", "shrink", "bisect", "tolerates", "score", "check"));
    groups.put(
        "Understand",
        List.of("explain", "likelihood", "debug", "trace", "show", "validate", "list"));
    groups.put("Set up", List.of("new", "import", "schema", "generate-completion"));
    // The subcommands of import; a group is shown only under the command that has its members.
    groups.put("Sources", List.of("kubernetes", "traces"));
    return groups;
  }

  static String versionLine(String version) {
    return "faultline " + version;
  }

  /** Applies the layout to a command and all its subcommands. */
  static void apply(CommandLine command, String version) {
    CommandSpec spec = command.getCommandSpec();
    spec.mixinStandardHelpOptions(true);
    spec.version(versionLine(version));
    UsageMessageSpec usage = spec.usageMessage();
    usage.width(WIDTH);
    usage.sortOptions(false);
    usage.exitCodeListHeading("%nExit codes:%n");
    if (usage.exitCodeList().isEmpty()) {
      usage.exitCodeList(
          WITHOUT_VERDICT.contains(spec.name())
              ? UsageMessageSpec.keyValuesMap(
                  "0:done", ExitCode.BAD_INPUT_HELP, ExitCode.INTERNAL_ERROR_HELP)
              : ExitCode.list());
    }
    usage.commandListHeading("");
    usage.parameterListHeading("%n");
    usage.optionListHeading("%nOptions:%n");
    List<String> sections = new ArrayList<>(usage.sectionKeys());
    sections.remove(UsageMessageSpec.SECTION_KEY_FOOTER);
    sections.add(
        sections.indexOf(UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING),
        UsageMessageSpec.SECTION_KEY_FOOTER);
    usage.sectionKeys(sections);
    usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpLayout::commands);
    command.getSubcommands().values().forEach(each -> apply(each, version));
  }

  private static String commands(Help help) {
    StringBuilder text = new StringBuilder();
    groups()
        .forEach((group, names) -> {
          List<Help> shown =
              names.stream().map(help.subcommands()::get).filter(Objects::nonNull).toList();
          if (!shown.isEmpty()) {
            text.append(NEWLINE).append(help.colorScheme().text("@|bold " + group + "|@"));
            text.append(NEWLINE);
            shown.forEach(each -> text.append(command(help, each)));
          }
        });
    return text.toString();
  }

  private static String command(Help help, Help subcommand) {
    CommandSpec spec = subcommand.commandSpec();
    String name = spec.name();
    return "  "
        + help.colorScheme().commandText(name)
        + " ".repeat(Math.max(1, COMMAND_WIDTH - name.length()))
        + spec.usageMessage().description()[0]
        + NEWLINE;
  }
}
