package dev.faultline.family.maelstrom;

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
  public List<String> notesOnWords(List<String> words) {
    if (words.isEmpty()) {
      return List.of();
    }
    String advice =
        words.stream()
            .map(MISTYPED_OPTION::matcher)
            .filter(Matcher::matches)
            .findFirst()
            .map(word ->
                "'"
                    + word.group()
                    + "' has a typographic dash; did you mean --"
                    + word.group(1)
                    + "?")
            .orElse("if that is meant, put -- before it");
    return List.of(
        "'"
            + String.join(" ", words)
            + "' is no option, so the node gets it as arguments; "
            + advice);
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
  public Translation translate(Map<Option, List<String>> given) {
    return new OptionTranslator(new OptionValues(given)).translate();
  }
}
