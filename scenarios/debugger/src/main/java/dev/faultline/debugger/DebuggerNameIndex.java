package dev.faultline.debugger;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The node and fact names that debugger commands accept for a run.
 *
 * @param servers members and spares, in order
 * @param others the clients and the admin client
 * @param facts the known fact names; empty if any name is accepted
 */
record DebuggerNameIndex(List<NodeId> servers, List<NodeId> others, List<String> facts) {
  /** The keyword that stands for a violation where a fact name is expected. */
  static final String VIOLATION = "violation";

  static DebuggerNameIndex of(PreparedRun run) {
    RunSettings settings = run.settings();
    int clients = settings.workload().map(WorkloadSettings::clients).orElse(0);
    Stream<NodeId> named = IntStream.rangeClosed(1, clients).mapToObj(i -> NodeId.of("c" + i));
    Stream<NodeId> administrator =
        run.deployment().administrator().stream().map(any -> Simulation.ADMINISTRATOR);
    return new DebuggerNameIndex(
        settings.servers(),
        Stream.concat(named, administrator).toList(),
        Vocabulary.of(run.deployment()).facts());
  }

  List<String> nodes() {
    return Stream.concat(servers.stream(), others.stream()).map(NodeId::name).toList();
  }

  /** Resolves a node name, which may be abbreviated. */
  NodeId node(String name) {
    return NodeId.of(DebuggerCommandArguments.known(name, "node", nodes()));
  }

  /** Resolves a fact name, which may be abbreviated. */
  String fact(String name) {
    return isUnchecked(name) ? name : DebuggerCommandArguments.known(name, "fact", facts);
  }

  /** Resolves a fact name or {@link #VIOLATION}. */
  String factOrViolation(String name) {
    List<String> all = Stream.concat(facts.stream(), Stream.of(VIOLATION)).toList();
    return isUnchecked(name) ? name : DebuggerCommandArguments.known(name, "fact", all);
  }

  private boolean isUnchecked(String fact) {
    return facts.isEmpty() || fact.equals(Vocabulary.FOUND_DAMAGE);
  }
}
