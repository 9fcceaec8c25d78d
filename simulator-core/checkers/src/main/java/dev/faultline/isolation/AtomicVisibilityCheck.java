package dev.faultline.isolation;

import dev.faultline.graph.Digraph;
import dev.faultline.graph.ShortestPaths;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.values.IntList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds transactions that observe only a part of another one. A reader that observed a writer must
 * read that writer's version of any key, or a later one. So the writer precedes the writers of the
 * versions that were read, and these constraints must form no cycle with the ww and wr dependencies
 * (Biswas and Enea, "On the Complexity of Checking Transactional Consistency", OOPSLA 2019).
 */
final class AtomicVisibilityCheck {
  private static final int DEPENDENCY = -1;

  private final IndexedHistory history;
  private final AnomalyCollector anomalies;
  private final AnomalyType type;
  private final Map<Integer, Map<KeyHistory, KeyVersion>> finalWrites = new HashMap<>();

  /** Its labels are indexes into {@link #constraints}, or {@link #DEPENDENCY}. */
  private final Digraph order;

  private final List<Constraint> constraints = new ArrayList<>();

  /** A read of another transaction's version, at a position among the reader's steps. */
  private record Read(KeyVersion version, int position) {}

  /** The reader observed one write, so another of the same writer must precede what it read. */
  private record Constraint(int reader, KeyVersion observed, KeyVersion missed, KeyVersion read) {}

  /**
   * Prepares the search in a graph without cycles of ww and wr.
   *
   * @param type a fractured read, or a vanishing transaction, for which only later reads count
   */
  AtomicVisibilityCheck(
      IndexedHistory history, Digraph dependencies, AnomalyCollector anomalies, AnomalyType type) {
    this.history = history;
    this.anomalies = anomalies;
    this.type = type;
    order = new Digraph(history.size());
    for (int edge = 0; edge < dependencies.edges(); edge++) {
      if (DependencyEdgeLabel.kind(dependencies.label(edge)) <= DependencyEdgeLabel.WR) {
        order.addEdge(dependencies.source(edge), dependencies.target(edge), DEPENDENCY);
      }
    }
    for (KeyVersion version : history.versions()) {
      if (version.overwrittenBy == null && history.isCommitted(version.writer)) {
        finalWrites
            .computeIfAbsent(version.writer, writer -> new LinkedHashMap<>())
            .put(version.key, version);
      }
    }
  }

  void check() {
    IntStream.range(0, history.size()).filter(history::isOk).forEach(this::constrain);
    StronglyConnectedComponents components = new StronglyConnectedComponents(order);
    ShortestPaths paths = new ShortestPaths(order);
    BitSet reported = new BitSet();
    for (Constraint constraint : constraints) {
      int component = components.of(constraint.missed.writer);
      if (constraint.read.isInitial()) {
        report(constraint, new IntList());
      } else if (components.of(constraint.read.writer) == component && !reported.get(component)) {
        reported.set(component);
        paths
            .find(
                constraint.read.writer,
                vertex -> vertex == constraint.missed.writer,
                edge -> components.of(order.target(edge)) == component,
                edge -> false)
            .ifPresent(path -> report(constraint, path));
      }
    }
  }

  private void constrain(int reader) {
    Map<KeyHistory, List<Read>> reads = new LinkedHashMap<>();
    Map<Integer, Read> firstObservations = new LinkedHashMap<>();
    List<MicroOp> steps = history.steps(reader);
    for (int position = 0; position < steps.size(); position++) {
      if (steps.get(position) instanceof MicroOp.Read step) {
        Read read = new Read(history.versionRead(history.key(step.key()), step), position);
        if (read.version.writer != reader) {
          reads.computeIfAbsent(read.version.key, key -> new ArrayList<>(1)).add(read);
          firstObservations.putIfAbsent(read.version.writer, read);
        } else {
          KeyVersion before = beforeOwnAppends(reader, read.version.key, step);
          firstObservations.putIfAbsent(before.writer, new Read(before, position));
        }
      }
    }
    firstObservations.forEach((writer, observation) -> {
      Map<KeyHistory, KeyVersion> writes = finalWrites.getOrDefault(writer, Map.of());
      for (KeyHistory key : writes.size() < reads.size() ? writes.keySet() : reads.keySet()) {
        KeyVersion written = writes.get(key);
        if (written != null) {
          reads
              .getOrDefault(key, List.of())
              .forEach(read -> constrain(reader, observation, written, read));
        }
      }
    });
  }

  /** A list that ends in the reader's own appends also shows the version that they follow. */
  private KeyVersion beforeOwnAppends(int reader, KeyHistory key, MicroOp.Read read) {
    return read.values().reversed().stream()
        .map(value -> history.version(key, value))
        .filter(version -> version.writer != reader)
        .findFirst()
        .orElse(key.initial);
  }

  private void constrain(int reader, Read observation, KeyVersion written, Read read) {
    boolean obliged = type == AnomalyType.FRACTURED_READ || observation.position < read.position;
    if (obliged && read.version != written) {
      if (!read.version.isInitial()) {
        order.addEdge(written.writer, read.version.writer, constraints.size());
      }
      constraints.add(new Constraint(reader, observation.version, written, read.version));
    }
  }

  /** Reports a constraint, with the path that orders the two versions the other way. */
  private void report(Constraint broken, IntList path) {
    IntList transactions = new IntList();
    transactions.add(broken.missed.writer);
    transactions.add(broken.reader);
    for (int edge : path.stream().toArray()) {
      transactions.add(order.source(edge));
      if (order.label(edge) != DEPENDENCY) {
        transactions.add(constraints.get(order.label(edge)).reader);
      }
    }
    boolean known = path.stream().allMatch(edge -> order.label(edge) == DEPENDENCY);
    anomalies.add(type, () -> summary(broken, known), transactions.stream().toArray());
  }

  private String summary(Constraint broken, boolean orderIsKnown) {
    String read =
        broken.read.isInitial()
            ? "the initial state"
            : (history.type() == KeyDataType.LIST ? "a list that ends in " : "")
                + MicroOperationFormatter.value(broken.read.value);
    return "T2 observed T1's "
        + MicroOperationFormatter.write(history.type(), broken.observed)
        + (type == AnomalyType.FRACTURED_READ ? ", but read " : ", but then read ")
        + read
        + ", which precedes T1's "
        + MicroOperationFormatter.write(history.type(), broken.missed)
        + (orderIsKnown ? "" : " (the opposite order fails too)");
  }
}
