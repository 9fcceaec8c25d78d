package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.scenario.SettingWarnings;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The conditions that all runs of a comparison share: the seed, the duration, the clients, and the
 * operations and faults exactly as they occurred in the first run. Each scenario keeps its own
 * system, network, disks, clocks and checks.
 */
public final class SharedComparisonConditions {
  private final String name;
  private final Scenario recording;

  private SharedComparisonConditions(String name, Scenario recording) {
    this.name = name;
    this.recording = recording;
  }

  /**
   * Captures the seed, duration, operations and faults of a run, so that other scenarios can be run
   * under them.
   *
   * @param name of the run, for messages
   * @param version of this program
   */
  public static SharedComparisonConditions of(String name, CompletedRun run, String version) {
    return new SharedComparisonConditions(name, run.scenario().recording(run.result(), version));
  }

  /**
   * Returns the other scenario with the seed, duration, clients, operations and faults of the first
   * run.
   *
   * @param label the name of the other scenario, for messages
   * @throws ScenarioException if the scenario is incompatible with them
   */
  public Scenario around(Scenario other, String label, Protocols protocols) {
    requireService(other, label, protocols);
    requireServers(other, label);
    Scenario same =
        other.edited(draft -> {
          draft.seed = recording.seed();
          draft.chance = recording.chance();
          draft.duration = recording.duration();
          draft.workload = recording.workload();
          draft.measure = recording.measure();
          draft.history = recording.history();
          draft.operations = recording.operations();
          draft.faults = recording.faults();
          draft.recovery = recording.recovery();
          // It stays a recording, but another system has another fingerprint.
          draft.recorded = recording.recorded().map(mark -> mark.withFingerprint(0));
          draft.fuzz = Optional.empty();
          draft.found = Optional.empty();
        });
    // The loader detects other mismatches, such as a link to a client that does not exist.
    String text = new ScenarioWriter(protocols).print(same, Optional.empty());
    new ScenarioLoader(protocols).parse(text, label, List.of());
    return same;
  }

  /**
   * Returns the warnings about a scenario's settings that still apply under these conditions. The
   * result of {@link #around} has none of its own, because it is a recording.
   *
   * @param adapted what {@link #around} returned for the scenario
   */
  public static List<String> settingWarnings(
      Scenario other, Scenario adapted, Protocols protocols) {
    List<String> asRun =
        SettingWarnings.of(other, adapted.prepare(protocols).settings(), protocols);
    return SettingWarnings.of(other, other.prepare(protocols).settings(), protocols).stream()
        .filter(asRun::contains)
        .toList();
  }

  private void requireService(Scenario other, String label, Protocols protocols) {
    List<String> offered = protocols.guarded(other.system().protocol()).services();
    Optional<WorkloadSettings> workload = recording.workload();
    if (workload.isPresent() && !offered.contains(workload.get().service())) {
      throw new ScenarioException(
          label
              + ": "
              + other.system().protocol()
              + " does not offer '"
              + workload.get().service()
              + "', which the clients of "
              + name
              + " use");
    }
  }

  private void requireServers(Scenario other, String label) {
    List<NodeId> servers = recording.system().nodes();
    if (!recording.faults().isEmpty() && !servers.equals(other.system().nodes())) {
      throw new ScenarioException(
          label
              + ": the faults of "
              + name
              + " are for "
              + NumberFormats.count(servers.size(), "server")
              + ", but this scenario has "
              + other.system().nodes().size());
    }
  }

  /**
   * Returns the sections in which the scenario differs from the first, except protocol, config and
   * the {@linkplain WorkloadDifferenceFinder work} that it does.
   */
  public List<String> ownSections(Scenario other) {
    List<String> sections = new ArrayList<>();
    addUnless(recording.system().nodes().equals(other.system().nodes()), "servers", sections);
    addUnless(recording.system().spares().equals(other.system().spares()), "spares", sections);
    addUnless(recording.network().equals(other.network()), "network", sections);
    addUnless(recording.disk().equals(other.disk()), "disk", sections);
    addUnless(recording.clocks().equals(other.clocks()), "clocks", sections);
    addUnless(slo(recording).equals(slo(other)), "slo", sections);
    addUnless(recording.semantics() == other.semantics(), "semantics", sections);
    return sections;
  }

  private static Optional<ServiceLevelObjective> slo(Scenario scenario) {
    return scenario.extensions().get(ServiceLevelObjective.class);
  }

  private static void addUnless(boolean same, String section, List<String> sections) {
    if (!same) {
      sections.add(section);
    }
  }
}
