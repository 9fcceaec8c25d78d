package dev.faultline.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;

import dev.faultline.output.support.ExitCode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The order of the sections of {@code --help}. A command states its examples as the paragraph of
 * its footer that begins with "Example", and they are printed before everything that it lists.
 */
final class HelpLayout {
  private static final int WIDTH = 96;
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
          "generate-completion",
          "help");

  private HelpLayout() {}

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
    Map<String, IHelpSectionRenderer> sections = sections();
    usage.sectionKeys(List.copyOf(sections.keySet()));
    usage.sectionMap(sections);
    command.getSubcommands().values().forEach(each -> apply(each, version));
  }

  private static Map<String, IHelpSectionRenderer> sections() {
    Predicate<String> isExample = paragraph -> paragraph.startsWith("Example");
    Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>();
    sections.put(SECTION_KEY_SYNOPSIS, ArgumentHelp::synopsis);
    sections.put(SECTION_KEY_DESCRIPTION, Help::description);
    sections.put("examples", help -> footer(help, isExample));
    sections.put(SECTION_KEY_COMMAND_LIST, CommandListHelp::commands);
    sections.put(SECTION_KEY_PARAMETER_LIST, ArgumentHelp::parameters);
    sections.put(SECTION_KEY_OPTION_LIST, ArgumentHelp::options);
    sections.put(SECTION_KEY_FOOTER, help -> footer(help, isExample.negate()));
    sections.put(SECTION_KEY_EXIT_CODE_LIST_HEADING, Help::exitCodeListHeading);
    sections.put(SECTION_KEY_EXIT_CODE_LIST, Help::exitCodeList);
    return sections;
  }

  private static String footer(Help help, Predicate<String> wanted) {
    return Arrays.stream(help.footer().split(NEWLINE + NEWLINE, -1))
        .map(String::strip)
        .filter(paragraph -> !paragraph.isEmpty() && wanted.test(paragraph))
        .map(paragraph -> NEWLINE + paragraph + NEWLINE)
        .collect(Collectors.joining());
  }
}
