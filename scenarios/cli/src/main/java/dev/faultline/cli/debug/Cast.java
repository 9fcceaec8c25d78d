package dev.faultline.cli.debug;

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
 * Who and what can be named in a run.
 *
 * @param servers members and spares, in order
 * @param others clients, and who carries out orders
 * @param facts the names that facts can have; empty when any will do
 */
record Cast(List<NodeId> servers, List<NodeId> others, List<String> facts) {
  /** Waits for the end of a run, among facts. */
  static final String VIOLATION = "violation";

  static Cast of(PreparedRun run) {
    RunSettings settings = run.settings();
    int clients = settings.workload().map(WorkloadSettings::clients).orElse(0);
    Stream<NodeId> named = IntStream.rangeClosed(1, clients).mapToObj(i -> NodeId.of("c" + i));
    Stream<NodeId> administrator =
        run.deployment().administrator().stream().map(any -> Simulation.ADMINISTRATOR);
    return new Cast(
        settings.servers(),
        Stream.concat(named, administrator).toList(),
        Vocabulary.of(run.deployment()).facts());
  }

  /** The names of all nodes. */
  List<String> nodes() {
    return Stream.concat(servers.stream(), others.stream()).map(NodeId::name).toList();
  }

  /** The node of this name. */
  NodeId node(String name) {
    return NodeId.of(Words.known(name, "node", nodes()));
  }

  /** The fact of this name. */
  String fact(String name) {
    return facts.isEmpty() ? name : Words.known(name, "fact", facts);
  }

  /** The fact of this name, or {@link #VIOLATION}. */
  String factOrViolation(String name) {
    List<String> all = Stream.concat(facts.stream(), Stream.of(VIOLATION)).toList();
    return facts.isEmpty() ? name : Words.known(name, "fact", all);
  }
}
