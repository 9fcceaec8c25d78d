package dev.faultline.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The sections of {@code --help} about a command's arguments: usage, parameters and options. */
final class ArgumentHelp {
  /** The options that a command lists first, if it has them. */
  private static final Set<String> COMMON_OPTIONS =
      Set.of(
          // Of many commands.
          "--seed",
          "--seeds",
          "--set",
          "--time",
          "--classpath",
          "--out",
          "--no-files",
          "--open",
          "--watch",
          "--json",
          "--junit-xml",
          "--verbose",
          "--quiet",
          // Of fuzz, compare and sweep.
          "--stop-after",
          "--with",
          "--vary",
          "--fail-on-miss",
          // Of explore.
          "--operations",
          "--timeouts",
          "--timer",
          "--crashes",
          // Of check.
          "--model",
          "--consistency",
          // Of trace.
          "--format",
          "--from",
          "--to",
          "--node",
          "--explain",
          // Of tolerates, score and likelihood.
          "--nodes",
          "--flaws",
          "--short",
          "--runs");

  /** Up to this many options are read at a glance, and stay in one list. */
  private static final int FEW_OPTIONS = 8;

  /** The command that lists the options of families. They would crowd out the others' own. */
  private static final String FAMILY_COMMAND = "test";

  private ArgumentHelp() {}

  /** Returns the usage in one line, which names only the options that are required. */
  static String synopsis(Help help) {
    CommandSpec command = help.commandSpec();
    List<String> words = new ArrayList<>();
    words.add(help.colorScheme().commandText(command.qualifiedName()).toString());
    command.options().stream()
        .filter(OptionSpec::required)
        .forEach(option -> words.add(option.longestName() + "=" + option.paramLabel()));
    if (!command.subcommands().isEmpty()) {
      words.add("COMMAND");
    }
    words.add("[OPTIONS]");
    command.positionalParameters().stream()
        .filter(parameter -> !parameter.hidden())
        .forEach(parameter -> words.add(label(parameter, command)));
    return String.format(Locale.ROOT, "Usage: %s%n", String.join(" ", words));
  }

  private static String label(PositionalParamSpec parameter, CommandSpec command) {
    String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
    // Only the options of a family can take the place of the scenario.
    return parameter.required() || omitsFamilyOptions(command) ? label : "[" + label + "]";
  }

  static String parameters(Help help) {
    return section(
        "Arguments",
        help.parameterList(help.createDefaultLayout(), Help.createMinimalParamLabelRenderer()));
  }

  /** Returns the common options, then the others. */
  static String options(Help help) {
    CommandSpec command = help.commandSpec();
    if (!omitsFamilyOptions(command)) {
      return help.optionListGroupSections() + ownOptions(help);
    }
    return ownOptions(help)
        + command.argGroups().stream()
            .map(family -> reference(family, command))
            .collect(Collectors.joining());
  }

  private static String ownOptions(Help help) {
    List<OptionSpec> all =
        help.commandSpec().options().stream()
            .filter(option -> !option.hidden() && option.group() == null)
            .toList();
    List<OptionSpec> common = all.stream().filter(ArgumentHelp::isCommon).toList();
    if (all.size() <= FEW_OPTIONS || common.isEmpty()) {
      return section("Options", help.optionListExcludingGroups(all));
    }
    List<OptionSpec> others = all.stream().filter(option -> !isCommon(option)).toList();
    return section("Common options", help.optionListExcludingGroups(common))
        + section("Other options", help.optionListExcludingGroups(others));
  }

  private static boolean isCommon(OptionSpec option) {
    return Arrays.stream(option.names()).anyMatch(COMMON_OPTIONS::contains);
  }

  /** The options of each family are a group, and there are no other groups. */
  private static boolean omitsFamilyOptions(CommandSpec command) {
    return !command.argGroups().isEmpty() && !command.name().equals(FAMILY_COMMAND);
  }

  private static String reference(ArgGroupSpec family, CommandSpec command) {
    return String.format(
        Locale.ROOT,
        "%n%s see '%s %s --help'.%n",
        String.format(Locale.ROOT, family.heading()).strip(),
        command.root().name(),
        FAMILY_COMMAND);
  }

  private static String section(String heading, String lines) {
    return lines.isEmpty() ? "" : String.format(Locale.ROOT, "%n%s:%n%s", heading, lines);
  }
}
