package dev.faultline.family.maelstrom;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.maelstrom.system.MaelstromDiagnostics;
import dev.faultline.scenario.ScenarioOptionsPlugin;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lets the options of {@code maelstrom test} take the place of a scenario. */
public final class MaelstromOptionsPlugin implements ScenarioOptionsPlugin {
  /** Web pages turn hyphens into dashes. */
  private static final Pattern MISTYPED_OPTION = Pattern.compile("-?[\\p{Pd}&&[^-]]\\p{Pd}*(.+)");

  @Override
  public String heading() {
    return "Options of Maelstrom, in place of a scenario";
  }

  @Override
  public List<Option> options() {
    return Stream.of(MaelstromOption.values()).map(MaelstromOption::option).toList();
  }

  @Override
  public Option trailingArguments() {
    return MaelstromOption.ARG.option();
  }

  @Override
  public List<Diagnostic> diagnoseWords(List<String> words) {
    if (words.isEmpty()) {
      return List.of();
    }
    String text =
        "'" + String.join(" ", words) + "' is no option, so the node gets it as arguments";
    return List.of(
        words.stream()
            .map(MISTYPED_OPTION::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .map(word ->
                CommonDiagnostics.INPUT_IGNORED.of(
                    text
                        + "; '"
                        + word.group()
                        + "' has a typographic dash; did you mean --"
                        + word.group(1)
                        + "?"))
            .orElseGet(() ->
                MaelstromDiagnostics.OPTION_MEANING
                    .of(text)
                    .withRemedy("if that is meant, put -- before it")));
  }

  @Override
  public String protocol() {
    return "maelstrom";
  }

  @Override
  public List<String> programOverrides(Map<Option, List<String>> given) {
    return OptionTranslator.programOverrides(new OptionValues(given));
  }

  @Override
  public String programSetting() {
    return NodeCommand.SETTING;
  }

  @Override
  public List<String> splitProgram(String value) {
    return NodeCommand.of(value, List.of()).words();
  }

  @Override
  public String joinProgram(List<String> words) {
    return new NodeCommand(words).text();
  }

  @Override
  public Translation translate(Map<Option, List<String>> given) {
    return new OptionTranslator(new OptionValues(given)).translate();
  }
}
