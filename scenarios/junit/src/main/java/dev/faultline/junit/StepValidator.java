package dev.faultline.junit;

import dev.faultline.fault.FaultAction;
import dev.faultline.fault.PartitionNemesis;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.util.List;
import java.util.stream.Stream;

/** Throws {@link IllegalArgumentException} for a step of a directed test that is a mistake. */
record StepValidator(Scenario base, Protocols protocols, PreparedRun prepared) {
  /** Returns the node of a name; throws with the valid names if there is none. */
  NodeId node(String name) {
    return among(
        Stream.concat(
                prepared.settings().servers().stream(), prepared.settings().clients().stream())
            .toList(),
        name,
        "node");
  }

  NodeId client(String name) {
    return among(prepared.settings().clients(), name, "client");
  }

  void requireMessageType(String name) {
    List<String> known = Vocabulary.acceptedBy(prepared.deployment()).messages();
    if (!known.isEmpty() && !known.contains(name)) {
      String hint = SpellingSuggester.hint(name, known);
      throw new IllegalArgumentException(
          "there is no message '" + name + "'" + (hint.isEmpty() ? "; there are " + known : hint));
    }
  }

  private static NodeId among(List<NodeId> nodes, String name, String kind) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no " + kind + " '" + name + "'; the " + kind + "s are " + nodes));
  }

  void requireValid(PlannedOperation planned) {
    requireOffered(planned.operation());
    requireValid(List.of(), List.of(planned));
  }

  void requireValid(List<FaultAction> faults) {
    for (FaultAction fault : faults) {
      if (fault.effect() instanceof PartitionNemesis) {
        throw new IllegalArgumentException(
            "heal could not end the random partitions of partitionNemesis; use partition, or continuations");
      }
    }
    requireValid(faults, List.of());
  }

  /** Applies the rules of a scenario file, so that the steps can be written as one. */
  private void requireValid(List<FaultAction> moreFaults, List<PlannedOperation> moreOperations) {
    Scenario step =
        base.edited(draft -> {
          draft.duration = DirectedRun.MAX_DURATION.plusNanos(1);
          draft.faults = moreFaults.stream().<Fault>map(Fault.Once::new).toList();
          draft.operations = moreOperations;
        });
    new ScenarioValidator(protocols)
        .problemOfVariant(base, step)
        .ifPresent(problem -> {
          // The test has no list of faults or operations.
          throw new IllegalArgumentException(problem.replaceFirst("^\\w+\\[\\d+]\\.", ""));
        });
  }

  private void requireOffered(Record operation) {
    Service service = protocols.service(base).orElseThrow();
    if (service.kinds().stream().noneMatch(kind -> kind.type().isInstance(operation))) {
      throw new IllegalArgumentException(
          operation.getClass().getName()
              + " is no operation of the service '"
              + service.name()
              + "'; workload.service selects another");
    }
  }
}
