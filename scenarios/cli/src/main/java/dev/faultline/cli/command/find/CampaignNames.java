package dev.faultline.cli.command.find;

import dev.faultline.campaign.StoredScenarios;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Ensures that the campaigns of one command have different names, and so different folders. */
final class CampaignNames {
  private static final int MAX_ENDING_LENGTH = 60;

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
              ? loaded.edited(draft -> draft.name = joined(loaded.name(), ending(argument)))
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

  /** The files that a campaign writes state its name, so the loader must accept it. */
  private static String joined(String name, String ending) {
    int[] all = ending.codePoints().toArray();
    int kept = Math.min(all.length, MAX_ENDING_LENGTH);
    int[] start = name.codePoints().limit(ScenarioLoader.MAX_NAME_LENGTH - 1L - kept).toArray();
    return new String(start, 0, start.length) + "-" + new String(all, all.length - kept, kept);
  }

  /** Includes the folder, because files that were not renamed differ only in that. */
  private static String ending(String argument) {
    Path path = Path.of(argument).normalize();
    int names = path.getNameCount();
    return path.subpath(Math.max(0, names - 2), names)
        .toString()
        .replaceFirst("\\.ya?ml$", "")
        .replaceAll("[^\\p{L}\\p{M}\\p{N}_.-]", "-");
  }
}
