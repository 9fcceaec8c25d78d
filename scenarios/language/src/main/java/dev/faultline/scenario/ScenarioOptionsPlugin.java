package dev.faultline.scenario;

import dev.faultline.diagnostic.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Command-line options of a family that describe a scenario, so that a user needs no file. */
public interface ScenarioOptionsPlugin {

  /** Returns the heading of the options in a command's help. */
  String heading();

  /** Returns the options. The first takes the place of the scenario, and the others require it. */
  List<Option> options();

  /**
   * Returns the option, one of {@link #options}, that also receives a command's other arguments.
   */
  Option trailingArguments();

  /**
   * Returns diagnostics of those other arguments that no {@code --} precedes, which may be
   * mistakes.
   */
  List<Diagnostic> diagnoseWords(List<String> words);

  /** Returns the protocol of the scenarios that the options describe. */
  String protocol();

  /**
   * Returns the overrides with which a scenario of that protocol executes another program.
   *
   * @param given the values of the first option and of {@link #trailingArguments}
   * @throws IllegalArgumentException as {@link #translate} does
   */
  List<String> programOverrides(Map<Option, List<String>> given);

  /** Returns the path of the setting that lists the program and its arguments. */
  String programSetting();

  /**
   * Splits the value of the first option into a program and its arguments.
   *
   * @throws IllegalArgumentException as {@link #translate} does
   */
  List<String> splitProgram(String value);

  /** Returns a value of the first option that {@link #splitProgram} splits into these words. */
  String joinProgram(List<String> words);

  /**
   * Translates the options into a scenario.
   *
   * @param given the values of each option that was used; none for a flag
   * @throws IllegalArgumentException with a message that begins with the option, for a bad value
   */
  Translation translate(Map<Option, List<String>> given);

  /**
   * An option.
   *
   * @param names the long name last
   * @param label stands for the value in the help; empty for a flag
   */
  record Option(List<String> names, Optional<String> label, boolean repeats, String description) {
    public String name() {
      return names.getLast();
    }
  }

  /**
   * The text of a scenario.
   *
   * @param diagnostics of the options that do not have their usual effect
   * @param campaignDiagnostics those that apply only to a campaign
   * @param remarks say where to find output that an option asks for
   */
  record Translation(
      String name,
      List<Line> lines,
      List<Diagnostic> diagnostics,
      List<Diagnostic> campaignDiagnostics,
      List<String> remarks) {
    public String text() {
      return lines.stream().map(line -> line.text() + "\n").collect(Collectors.joining());
    }
  }

  /** A line of YAML, and the option that is to blame if the loader rejects it. */
  record Line(String text, Option cause) {}
}
