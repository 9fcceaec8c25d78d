package dev.faultline.family.maelstrom;

import dev.faultline.scenario.ScenarioOptionsPlugin;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lets the options of {@code maelstrom test} take the place of a scenario. */
public final class MaelstromOptionsPlugin implements ScenarioOptionsPlugin {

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
  public Translation translate(Map<Option, List<String>> given) {
    return new OptionTranslator(new OptionValues(given)).translate();
  }
}
