package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SettingDifference;
import dev.faultline.scenario.file.SettingDifferenceFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings in which a failure differs from the user's scenario, so that it is not taken for a
 * failure of the system as written.
 *
 * @param drawn those that differed already in the run that failed, with their values in it
 * @param shrunk those whose values shrinking chose
 * @param fuzz the section of the user's scenario
 */
public record ChangedSettings(
    List<SettingDifference> drawn, List<SettingDifference> shrunk, FuzzSection fuzz) {
  /** The label of the row that shows {@link #lines}. */
  public static final String LABEL = "settings";

  private static final int MAX_SHOWN = 8;

  /** Compares a run that was not shrunk. */
  public static ChangedSettings of(Scenario written, Scenario found, Protocols protocols) {
    return of(written, found, found, protocols);
  }

  /** Compares {@code shown}, which was shrunk from {@code found}. */
  public static ChangedSettings of(
      Scenario written, Scenario found, Scenario shown, Protocols protocols) {
    SettingDifferenceFinder finder = new SettingDifferenceFinder(written, protocols);
    List<SettingDifference> drawn = finder.in(found);
    List<SettingDifference> all = finder.in(shown);
    return new ChangedSettings(
        drawn.stream().filter(each -> hasKeyOf(all, each)).toList(),
        all.stream().filter(each -> !drawn.contains(each)).toList(),
        written.fuzz().orElse(FuzzSection.USUAL));
  }

  private static boolean hasKeyOf(List<SettingDifference> settings, SettingDifference setting) {
    return settings.stream().anyMatch(each -> each.key().equals(setting.key()));
  }

  /** Returns what follows a one-line description of the failure; empty if nothing was drawn. */
  public String mark() {
    return drawn.isEmpty() ? "" : " (with drawn settings)";
  }

  /** Returns a line for each setting and one for the cause; empty if no setting differs. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!drawn.isEmpty()) {
      lines.addAll(listed(drawn));
      lines.add("drawn by the campaign; to keep your values, " + remedy());
    }
    if (!shrunk.isEmpty()) {
      lines.addAll(listed(shrunk));
      lines.add("changed by shrinking; " + remarkOnShrinking());
    }
    return lines;
  }

  private String remarkOnShrinking() {
    boolean isOne = shrunk.size() == 1;
    return shrunk.stream().anyMatch(each -> hasKeyOf(drawn, each))
        ? "the minimal scenario has " + (isOne ? "this value" : "these values")
        : "the run as found had your " + (isOne ? "value" : "values");
  }

  private static List<String> listed(List<SettingDifference> settings) {
    Stream<String> shown =
        settings.stream()
            .limit(MAX_SHOWN)
            .map(each ->
                each.key()
                    + ": "
                    + each.value()
                    + "; your scenario "
                    + (each.isStated() ? "states " : "has ")
                    + each.written());
    int more = settings.size() - MAX_SHOWN;
    return (more > 0 ? Stream.concat(shown, Stream.of("and " + more + " more")) : shown).toList();
  }

  /** Keeping a section would disable the values that {@code fuzz} states for it. */
  private String remedy() {
    List<Kept> sections = drawn.stream().map(SettingDifference::section).distinct().toList();
    if (sections.stream()
        .anyMatch(each -> !ExplicitFuzzSettings.of(fuzz, each).names().isEmpty())) {
      return "state them in "
          + (sections.equals(List.of(Kept.SYSTEM)) ? "fuzz.config" : "the section fuzz");
    }
    return Stream.concat(fuzz.keep().stream(), sections.stream())
        .distinct()
        .sorted()
        .map(each -> each.name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", ", "set fuzz: { keep: [", "] }"));
  }
}
