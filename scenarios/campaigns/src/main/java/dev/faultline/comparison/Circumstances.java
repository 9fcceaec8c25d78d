package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Recording;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What all runs of a comparison have in common: the seed, the length, the clients, the operations
 * at the times at which they were due in the first run, and the faults at the times and on the
 * servers that they hit there. What a scenario says of its system, network, disks, clocks and
 * checks stays its own.
 */
public final class Circumstances {
  private final String name;
  private final Scenario recording;

  private Circumstances(String name, Scenario recording) {
    this.name = name;
    this.recording = recording;
  }

  /**
   * Those of a run.
   *
   * @param name of the run, for messages
   * @param version of this program
   */
  public static Circumstances of(String name, CompletedRun run, String version) {
    return new Circumstances(name, run.scenario().recording(run.result(), version));
  }

  /**
   * Another scenario under these circumstances.
   *
   * @param label what it is called, for messages
   * @throws ScenarioException when it cannot be put under them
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
          draft.recorded = recording.recorded().map(this::marked);
          draft.fuzz = Optional.empty();
          draft.found = Optional.empty();
        });
    // Whatever else does not fit, such as a link of a client that is not there, the loader knows.
    String text = new ScenarioWriter(protocols).print(same, Optional.empty());
    new ScenarioLoader(protocols).parse(text, label, List.of());
    return same;
  }

  /** The list is a recording; the fingerprint of this run is not known yet. */
  private Recording marked(Recording mark) {
    return mark.withFingerprint(0);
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
              + (servers.size() == 1 ? "1 server" : servers.size() + " servers")
              + ", and this has "
              + other.system().nodes().size());
    }
  }

  /**
   * What is a scenario's own beside the protocol and its configuration: its servers, or sections in
   * words of the language.
   */
  public List<String> ownSections(Scenario other) {
    List<String> sections = new ArrayList<>();
    addUnless(recording.system().nodes().equals(other.system().nodes()), "servers", sections);
    addUnless(recording.system().spares().equals(other.system().spares()), "spares", sections);
    addUnless(
        recording.system().serviceTime().equals(other.system().serviceTime()),
        "service time",
        sections);
    addUnless(recording.network().equals(other.network()), "network", sections);
    addUnless(recording.disk().equals(other.disk()), "disk", sections);
    addUnless(recording.clocks().equals(other.clocks()), "clocks", sections);
    addUnless(recording.semantics() == other.semantics(), "semantics", sections);
    return sections;
  }

  private static void addUnless(boolean same, String section, List<String> sections) {
    if (!same) {
      sections.add(section);
    }
  }
}
