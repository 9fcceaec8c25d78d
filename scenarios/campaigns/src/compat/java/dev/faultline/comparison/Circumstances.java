package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import java.util.List;
import java.util.Optional;

/**
 * Runs other scenarios with the recorded operations and faults of a run.
 *
 * @deprecated A recorded fault misses a role that another server has. Use {@link
 *     ComparedScenarios}.
 */
@Deprecated
public final class Circumstances {
  private final Scenario recording;

  private Circumstances(Scenario recording) {
    this.recording = recording;
  }

  public static Circumstances of(String name, CompletedRun run, String version) {
    return new Circumstances(run.scenario().recording(run.result(), version));
  }

  public Scenario around(Scenario other, String label, Protocols protocols) {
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
    // The loader detects mismatches, such as a service that the protocol does not offer.
    String text = new ScenarioWriter(protocols).print(same, Optional.empty());
    new ScenarioLoader(protocols).parse(text, label, List.of());
    return same;
  }

  public List<String> ownSections(Scenario other) {
    return SharedComparisonConditions.ownSections(recording, other);
  }
}
