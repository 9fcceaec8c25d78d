package dev.faultline.cli.command.find;

import dev.faultline.campaign.StoredScenarios;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Ensures that the campaigns of one command have different names, and so different folders. */
final class CampaignNames {
  private CampaignNames() {}

  /**
   * Returns the scenarios by their arguments. All failures and recordings of one scenario were
   * written with the same name, so those that share it get their file's name appended.
   *
   * @throws ScenarioException if other scenarios share a name
   */
  static Map<String, Scenario> byArgument(List<String> arguments, List<Scenario> scenarios) {
    Map<String, Scenario> named = new LinkedHashMap<>();
    Map<String, String> argumentOfName = new HashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      Scenario loaded = scenarios.get(i);
      boolean isShared =
          scenarios.stream().filter(each -> each.name().equals(loaded.name())).count() > 1;
      Scenario scenario =
          isShared && StoredScenarios.describesOneRun(loaded)
              ? loaded.edited(draft -> draft.name = loaded.name() + "-" + ending(argument))
              : loaded;
      String other = argumentOfName.putIfAbsent(scenario.name(), argument);
      if (other != null) {
        throw new ScenarioException(
            argument + ": the name '" + loaded.name() + "' is also that of " + other);
      }
      named.put(argument, scenario);
    }
    return named;
  }

  /** Includes the folder, because files that were not renamed differ only in that. */
  private static String ending(String argument) {
    Path path = Path.of(argument).normalize();
    int names = path.getNameCount();
    return path.subpath(Math.max(0, names - 2), names)
        .toString()
        .replaceFirst("\\.ya?ml$", "")
        .replaceAll("[/\\\\]", "-");
  }
}
