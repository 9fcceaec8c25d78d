package dev.faultline.program.config;

import dev.faultline.fault.LeaderTargetFinder;
import dev.faultline.fault.Target;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

  public static List<ConfigProblem> of(ProcessSpecBuilder specs, RunSettings run) {
    ProgramConfig config = specs.config();
    List<ConfigProblem> warnings = new ArrayList<>();
    config
        .sections()
        .forEach((prefix, launch) ->
            readOnce(launch.properties())
                .forEach(key -> warnings.add(ignoredByJdk(prefix + "properties." + key))));
    readOnce(JvmOptions.parse(config.jvmOptions()).properties())
        .forEach(key -> warnings.add(ignoredByJdk("jvmOptions: -D" + key)));
    warnings.addAll(ofProtectedNodes(new DowntimeLimits(config, specs.servers()), run));
    warnings.addAll(ofRealServers(new DowntimeLimits(config, specs.servers()), run));
    run.upgrade()
        .flatMap(after -> after.capability(ProgramConfig.class))
        .ifPresent(upgraded -> warnings.addAll(UpgradeWarnings.of(config, upgraded)));
    if (!run.disk().checksums()) {
      warnings.add(
          new ConfigProblem(
              "disk.checksums",
              "has no effect, because programs always read damaged bytes as they are",
              false));
    }
    if (!config.facts().containsKey(ProgramConfig.LEADER)
        && PlannedFaults.of(run).effects().anyMatch(LeaderTargetFinder::areIn)) {
      warnings.add(
          new ConfigProblem(
              "facts.leader",
              "is missing, so faults cannot tell the leader from its followers",
              false));
    }
    return warnings;
  }

  /** Warns of options from outside the scenario without which its failures may not replay. */
  public static Optional<ConfigProblem> ofWorkerOptions(List<String> options) {
    return options.stream()
        .filter(JvmOptions::changesBehaviour)
        .findFirst()
        .map(option ->
            new ConfigProblem(
                "jvmOptions",
                "is the place for "
                    + option
                    + " and the like, because FAULTLINE_WORKER_OPTS is not stored with a run",
                false));
  }

  private static Stream<String> readOnce(SortedMap<String, String> properties) {
    return properties.keySet().stream().filter(READ_ONCE.asMatchPredicate());
  }

  private static ConfigProblem ignoredByJdk(String setting) {
    return new ConfigProblem(
        setting,
        "the program sees this property, but the JDK may not, because it reads most of its own properties once for all nodes",
        false);
  }

  private static List<ConfigProblem> ofRealServers(DowntimeLimits limits, RunSettings run) {
    return limits.servers().stream()
        .filter(server ->
            PlannedFaults.of(run)
                .targetsOf(fault -> !limits.canApply(fault.effect(), server))
                .anyMatch(target ->
                    !(target instanceof Target.Reporter)
                        && limits.candidates(target, run.clients()).contains(server)))
        .map(server ->
            new ConfigProblem(
                "roles."
                    + limits.config().roleOf(server).orElseThrow()
                    + "."
                    + limits.config().realServerOf(server).orElseThrow().key(),
                "the disk of a real server cannot be full or corrupt; aim that fault at other nodes than "
                    + server
                    + ", or use 'fail'",
                true))
        .toList();
  }

  private static List<ConfigProblem> ofProtectedNodes(DowntimeLimits limits, RunSettings run) {
    ProgramConfig config = limits.config();
    SortedMap<String, List<String>> bySection = new TreeMap<>();
    for (NodeId node : limits.protectedTargets(run)) {
      config
          .roleOf(node)
          .map(role -> "roles." + role)
          .or(() -> config.client().maxDown().map(stated -> "client"))
          .ifPresent(section ->
              bySection.computeIfAbsent(section, first -> new ArrayList<>()).add(node.name()));
    }
    return bySection.entrySet().stream()
        .map(section ->
            new ConfigProblem(
                section.getKey() + ".maxDown",
                "is 0, but applies only to generated faults; the stated ones can stop or damage "
                    + String.join(", ", section.getValue()),
                false))
        .toList();
  }
}
