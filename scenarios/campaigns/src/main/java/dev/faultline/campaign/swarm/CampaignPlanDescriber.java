package dev.faultline.campaign.swarm;

import dev.faultline.scenario.Check;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Prefix;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Describes for users what a campaign keeps fixed, draws at random and checks. */
public final class CampaignPlanDescriber {
  /** The label of the parts that seeds draw at random. */
  public static final String DRAWN = "drawn";

  private static final String AS_WRITTEN = "as written";
  private static final String OF_OTHER_SEEDS =
      " of the other seeds; fuzz.keep names what every seed keeps";

  private CampaignPlanDescriber() {}

  /** Describes {@code count} seeds from {@code first} as sentences by label, in display order. */
  public static SequencedMap<String, String> of(
      Scenario base, Protocols protocols, long first, long count) {
    PinnedScenarioSections pinned = PinnedScenarioSections.of(base, protocols);
    SequencedMap<String, String> plan = new LinkedHashMap<>();
    if (BaseScenarioSeedSelector.applies(base)) {
      plan.put(AS_WRITTEN, asWritten(base, first, count));
    }
    double share = ReschedulableFaults.of(pinned, protocols).share();
    if (share > 0) {
      plan.put("stated faults", describeStatedFaults(pinned, share));
    }
    List<String> kept = new ArrayList<>(sections(pinned, true));
    pinned.base().prefix().ifPresent(prefix -> kept.addFirst(describe(prefix)));
    if (!kept.isEmpty()) {
      plan.put("kept", String.join(", ", kept));
    }
    plan.put(DRAWN, describeDrawn(pinned, protocols));
    plan.put("judged", describeChecks(pinned, protocols, first, count));
    pinned.generator().ifPresent(family -> family.describe(pinned, plan));
    return plan;
  }

  /** Removes from a description the counts that hold only for consecutive seeds. */
  public static void omitCounts(SequencedMap<String, String> plan, Scenario base) {
    plan.replace(
        AS_WRITTEN, "every " + BaseScenarioSeedSelector.ONE_IN + "th seed runs " + ownParts(base));
  }

  /** Returns the parts that seeds vary, for a summary that omits the rest of a description. */
  public static Optional<String> variedParts(Map<String, String> plan) {
    return Optional.ofNullable(plan.get(DRAWN))
        .map(parts -> parts.replace(OF_OTHER_SEEDS, " (see fuzz.keep)"));
  }

  private static String describe(Prefix prefix) {
    return "the run up to " + NumberFormats.moment(prefix.until().toNanos());
  }

  private static String ownParts(Scenario base) {
    return base.faults().isEmpty()
        ? "the scenario's own workload, without faults"
        : "the scenario's own faults and workload";
  }

  private static String asWritten(Scenario base, long first, long count) {
    long next = BaseScenarioSeedSelector.next(first);
    long left = count - (next - first);
    if (left <= 0) {
      return "none of these seeds; seed " + next + " would run " + ownParts(base);
    }
    long seeds = (left - 1) / BaseScenarioSeedSelector.ONE_IN + 1;
    return (seeds == 1
            ? "seed " + next + " runs"
            : seeds
                + " seeds, every "
                + BaseScenarioSeedSelector.ONE_IN
                + "th from "
                + next
                + ", run")
        + " "
        + ownParts(base);
  }

  private static String describeStatedFaults(PinnedScenarioSections pinned, double share) {
    return "one seed in "
        + Math.round(1 / share)
        + " has the scenario's faults at other times"
        + (pinned.isVaried(Kept.SYSTEM) ? "" : ", in its own system");
  }

  private static List<String> sections(PinnedScenarioSections pinned, boolean kept) {
    return Arrays.stream(Kept.values())
        .filter(section -> section != Kept.CHECKS && pinned.includes(section) == kept)
        .map(section -> section.name().toLowerCase(Locale.ROOT))
        .toList();
  }

  private static String describeDrawn(PinnedScenarioSections pinned, Protocols protocols) {
    Scenario base = pinned.base();
    boolean drawsFaults = pinned.fuzz().faults().map(kinds -> !kinds.isEmpty()).orElse(true);
    List<String> parts = new ArrayList<>(sections(pinned, false));
    parts.remove("faults");
    if (!pinned.isVaried(Kept.SYSTEM)) {
      pinned
          .generator()
          .flatMap(ScenarioGeneratorPlugin::variedSettings)
          .ifPresent(settings -> Collections.replaceAll(parts, "system", settings));
    }
    if (parts.contains("workload") && !pinned.keepsOperationMix()) {
      parts.set(parts.indexOf("workload"), "workload" + operations(base, protocols));
    }
    if (drawsFaults) {
      parts.add(pinned.includes(Kept.FAULTS) ? "further faults" : "faults");
    }
    if (!pinned.duration()) {
      parts.add("duration");
    }
    if (parts.isEmpty()) {
      return "only the seed";
    }
    return String.join(", ", parts)
        + base.prefix().map(prefix -> ", after " + describe(prefix)).orElse("")
        + (BaseScenarioSeedSelector.applies(base) ? OF_OTHER_SEEDS : "");
  }

  private static String operations(Scenario base, Protocols protocols) {
    return protocols
        .service(base)
        .filter(service -> base.fuzz().flatMap(FuzzSection::mix).isEmpty())
        .map(service -> " (" + String.join(", ", WorkloadGenerator.kinds(service, base)) + ")")
        .orElse("");
  }

  private static String describeChecks(
      PinnedScenarioSections pinned, Protocols protocols, long first, long count) {
    Scenario base = pinned.base();
    Swarm swarm = new Swarm(protocols).untargeted();
    // The checks can depend on a drawn mode.
    List<List<String>> bySeed =
        LongStream.range(0, Math.min(count, BaseScenarioSeedSelector.ONE_IN))
            .map(offset -> first + offset)
            .mapToObj(seed ->
                BaseScenarioSeedSelector.includes(base, seed)
                    ? pinned.withGates(seed, false)
                    : swarm.draw(base, seed))
            .map(scenario -> scenario.checks().stream().map(CampaignPlanDescriber::name).toList())
            .toList();
    String names =
        bySeed.reversed().stream()
            .flatMap(List::stream)
            .distinct()
            .map(name ->
                bySeed.stream().allMatch(each -> each.contains(name))
                    ? name
                    : name + " (some seeds)")
            .collect(Collectors.joining(", "));
    return pinned.includes(Kept.CHECKS) || base.thresholds().isEmpty()
        ? names
        : names + "; gates only in the scenario as written";
  }

  private static String name(Check check) {
    return check instanceof Check.Rules ? "the rules of " + check.name() : check.name();
  }
}
