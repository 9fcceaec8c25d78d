package dev.faultline.scenario;

import dev.faultline.metrics.LogThreshold;
import dev.faultline.partitioned.LogFigures;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.TopicFigures;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.LogMeters;
import java.util.List;

/** Rejects gates on a partitioned log, a topic or a group that the system does not have. */
record LogGateValidator(Scenario scenario, Deployment<?> system) {
  /** Validates the scenario's checks, which were read from these values. */
  void refuse(List<Value> written) {
    for (int i = 0; i < written.size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(LogThreshold gate)) {
        requireSubject(gate, written.get(i));
      }
    }
  }

  private void requireSubject(LogThreshold gate, Value check) {
    // The figures of a run that has not begun name the configured topics and groups.
    LogFigures empty =
        LogMeters.of(system, 0, scenario.duration().toNanos())
            .orElseThrow(
                () -> check.error(scenario.system().protocol() + " has no partitioned log"))
            .figures(0);
    if (scenario.isStored()) {
      return; // Shrinking may have removed the subject, which leaves the gate undecided.
    }
    List<String> names =
        gate.measure().isOfGroups()
            ? empty.groups().stream().map(GroupFigures::name).toList()
            : empty.topics().stream().map(TopicFigures::name).toList();
    String key = LogThresholdCodec.subjectKey(gate.measure());
    if (names.isEmpty()) {
      throw check.error(
          gate.measure().key() + " is a figure of a " + key + ", but the system has none");
    }
    check
        .get(LogThresholdCodec.KEY)
        .flatMap(keys -> keys.get(key))
        .ifPresent(EnumCodec.of(names)::read);
  }
}
