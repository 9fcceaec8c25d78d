package dev.faultline.scenario;

import dev.faultline.callgraph.CallGraph;
import dev.faultline.check.Validation;
import dev.faultline.metrics.CallGraphThreshold;
import dev.faultline.metrics.FalsePages;
import dev.faultline.metrics.TimeToPage;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.form.Words;
import dev.faultline.simulation.Orchestration;
import java.util.List;
import java.util.Optional;

/**
 * Rejects gates that name a service, an edge or a fault that does not exist, or need monitoring.
 */
record CallGraphGateValidator(Scenario scenario, Optional<Orchestration> system) {

  /** Validates the scenario's checks, which were read from these values. */
  void refuse(List<Value> written) {
    for (int i = 0; i < written.size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit(Validation limit)) {
        Value check = written.get(i);
        switch (limit) {
          case CallGraphThreshold gate -> requireSubject(gate, check);
          case TimeToPage gate -> {
            requireMonitoring(check);
            gate.fault().ifPresent(id -> requireFault(id, check));
          }
          case FalsePages gate -> requireMonitoring(check);
          default -> {}
        }
      }
    }
  }

  private void requireSubject(CallGraphThreshold gate, Value check) {
    CallGraph graph =
        system
            .orElseThrow(() -> check.error(scenario.system().protocol() + " has no call graph"))
            .graph();
    Value keys = check.get("edge").or(() -> check.get("service")).orElseThrow();
    if (gate.caller().isEmpty()) {
      requireOneOf(graph.services(), keys, CallGraphThresholdCodec.NAME);
      return;
    }
    List<CallGraph.Edge> edges = graph.edges();
    requireOneOf(
        edges.stream().map(CallGraph.Edge::from).distinct().toList(),
        keys,
        CallGraphThresholdCodec.FROM);
    requireOneOf(
        edges.stream()
            .filter(edge -> edge.from().equals(gate.caller().get()))
            .map(CallGraph.Edge::to)
            .toList(),
        keys,
        CallGraphThresholdCodec.TO);
  }

  private void requireMonitoring(Value check) {
    if (system.filter(Orchestration::isMonitored).isEmpty()) {
      throw check.error(
          system.isEmpty()
              ? scenario.system().protocol() + " has no monitoring"
              : "no alert is configured; add system.config.monitoring, such as { slo: 99.9% }");
    }
  }

  /** A stored run lists only the faults that had an effect, so any id is accepted there. */
  private void requireFault(String id, Value check) {
    List<String> ids = scenario.faults().stream().map(Fault::id).toList();
    if (!scenario.isStored() && !ids.contains(id)) {
      Value keys = check.get("timeToPage").orElseThrow();
      throw ids.isEmpty()
          ? keys.error("the scenario has no faults")
          : keys.get(TimeToPageCodec.FAULT).orElseThrow().unknownWord(Words.either(ids), ids);
    }
  }

  private static void requireOneOf(List<String> known, Value keys, String key) {
    EnumCodec.of(known).read(keys.get(key).orElseThrow());
  }
}
