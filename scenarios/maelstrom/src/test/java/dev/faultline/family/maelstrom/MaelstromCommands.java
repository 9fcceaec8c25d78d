package dev.faultline.family.maelstrom;

import dev.faultline.maelstrom.testing.FakeCluster;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioOptionsPlugin.Option;
import dev.faultline.scenario.ScenarioOptionsPlugin.Translation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates options that are written as on a command line, without quotes. */
final class MaelstromCommands {
  private MaelstromCommands() {}

  static Translation translate(String options) {
    MaelstromOptionsPlugin plugin = new MaelstromOptionsPlugin();
    Map<Option, List<String>> given = new HashMap<>();
    given.put(MaelstromOption.BIN.option(), List.of("fake"));
    for (String pair : options.split(" (?=-)", -1)) {
      List<String> words = List.of(pair.split(" ", 2));
      Option option =
          plugin.options().stream()
              .filter(each -> each.names().contains(words.getFirst()))
              .findFirst()
              .orElseThrow();
      given.put(option, words.subList(1, words.size()));
    }
    return plugin.translate(given);
  }

  static Scenario load(FakeCluster cluster, String options) {
    return cluster.load(translate(options).text());
  }
}
