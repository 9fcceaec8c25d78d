package dev.faultline.program.config;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.LeaderTargetFinder;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.RunSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings of a run that have no effect on programs. */
public final class ConfigWarnings {

  /**
   * The properties that the JDK reads once for all processes. Its HTTP classes are initialized for
   * each.
   */
  private static final Pattern READ_ONCE =
      Pattern.compile(
          "(?!jdk\\.(internal\\.)?http|sun\\.net\\.http)(jdk|sun)\\..*|user\\.dir|file\\.encoding|line\\.separator|java\\.io\\.tmpdir"
              + "|java\\.(security\\.(properties|debug)|locale\\..*|net\\.preferIPv6.*)|javax\\.net\\.debug");

  private ConfigWarnings() {}

  public static List<Misfit> of(ProgramConfig config, RunSettings run) {
    List<Misfit> warnings = new ArrayList<>();
    config
        .sections()
        .forEach((prefix, launch) ->
            launch.properties().keySet().stream()
                .filter(READ_ONCE.asMatchPredicate())
                .forEach(key ->
                    warnings.add(
                        new Misfit(
                            prefix + "properties." + key,
                            "the program sees this property, but the JDK may not, because it reads most of its own properties once for all nodes",
                            false))));
    if (!run.disk().checksums()) {
      warnings.add(
          new Misfit(
              "disk.checksums",
              "has no effect, because programs always read damaged bytes as they are",
              false));
    }
    Stream<Effect> effects =
        Stream.concat(
            run.actions().stream().map(FaultAction::effect),
            run.rules().stream().map(FaultRule::effect));
    if (!config.facts().containsKey(ProgramConfig.LEADER)
        && effects.anyMatch(LeaderTargetFinder::areIn)) {
      warnings.add(
          new Misfit(
              "facts.leader",
              "is missing, so faults cannot tell the leader from its followers",
              false));
    }
    return warnings;
  }
}
