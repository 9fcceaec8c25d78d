package dev.faultline.isolation;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Dependency;
import dev.faultline.check.Finding.Relation;
import dev.faultline.isolation.KeyVersion.Successor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes a cycle in prose, and gives it the usual name of its shape. */
final class CycleExplainer {
  private final IndexedHistory history;

  /** A run of edges that one transitive dependency replaces. */
  private record Step(DependencyCycle.Edge first, DependencyCycle.Edge last, int target) {}

  CycleExplainer(IndexedHistory history) {
    this.history = history;
  }

  Finding explain(AnomalyCollector.Kind kind, DependencyCycle cycle, long count) {
    List<Step> steps = merge(cycle);
    Step earliest = Collections.min(steps, Comparator.comparingInt(step -> step.first.source()));
    Collections.rotate(steps, -steps.indexOf(earliest));
    List<Dependency> dependencies = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      dependencies.add(dependency(steps.get(i), i, (i + 1) % steps.size()));
    }
    int[] transactions = steps.stream().mapToInt(step -> step.first.source()).toArray();
    String title =
        kind.type() == cycle.kind().type()
            ? title(kind.type(), dependencies, transactions)
            : kind.type().title;
    String summary =
        steps.size() == 2
            ? dependencies.getFirst().explanation()
                + ", but "
                + dependencies.getLast().explanation()
            : "Each of T1 to T"
                + steps.size()
                + " must precede the next, and the last must precede T1";
    return new Finding(
        kind.key(),
        title + " (" + kind.key() + ")",
        summary,
        count,
        MicroOperationFormatter.witnesses(history, transactions),
        dependencies);
  }

  private List<Step> merge(DependencyCycle cycle) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < cycle.edges().size(); i++) {
      DependencyCycle.Edge edge = cycle.edges().get(i);
      int target = cycle.after(i).source();
      boolean merges =
          !steps.isEmpty()
              && steps.getLast().first.source() != target
              && continues(steps.getLast(), edge);
      steps.add(new Step(merges ? steps.removeLast().first : edge, edge, target));
    }
    if (steps.size() > 2 && continues(steps.getLast(), steps.getFirst().first)) {
      Step end = steps.removeFirst();
      steps.add(new Step(steps.removeLast().first, end.last, end.target));
    }
    return steps;
  }

  /** Process order is transitive, and so is the version order of one key. */
  private boolean continues(Step step, DependencyCycle.Edge next) {
    return switch (DependencyEdgeLabel.relation(step.last.label())) {
      case PROCESS -> next.kind() == DependencyEdgeLabel.PROCESS;
      case WW ->
          next.kind() == DependencyEdgeLabel.WW
              && isSameOrLaterWrite(version(next), successor(step).version());
      case WR, RW, REALTIME -> false;
    };
  }

  private static boolean isSameOrLaterWrite(KeyVersion version, KeyVersion of) {
    KeyVersion write = of;
    while (write != null && write != version) {
      write = write.overwrittenBy;
    }
    return write != null;
  }

  private String title(AnomalyType type, List<Dependency> edges, int[] transactions) {
    List<Relation> relations = new ArrayList<>(edges.stream().map(Dependency::relation).toList());
    Collections.rotate(relations, -relations.indexOf(Relation.RW));
    String shape = relations.stream().map(Relation::key).collect(Collectors.joining(" "));
    boolean oneKey = edges.stream().flatMap(edge -> edge.key().stream()).distinct().count() == 1;
    return switch (shape) {
      case "rw realtime", "rw process", "rw ww realtime", "rw ww process" ->
          oneKey ? "Stale read" : type.title;
      case "rw wr" -> oneKey ? type.title : "Read skew";
      case "rw rw" ->
          Collections.disjoint(writeSet(transactions[0]), writeSet(transactions[1]))
              ? "Write skew"
              : type.title;
      case "rw wr rw wr" -> oneKey ? type.title : "Long fork";
      default -> type.title;
    };
  }

  private Set<Object> writeSet(int transaction) {
    return history.steps(transaction).stream()
        .filter(MicroOp.Write.class::isInstance)
        .map(MicroOp::key)
        .collect(Collectors.toSet());
  }

  private Dependency dependency(Step step, int from, int to) {
    String first = MicroOperationFormatter.label(from);
    String second = MicroOperationFormatter.label(to);
    Relation relation = DependencyEdgeLabel.relation(step.first.label());
    String explanation =
        switch (relation) {
          case WW ->
              second
                  + "'s "
                  + write(successor(step).version())
                  + " came after "
                  + first
                  + "'s of "
                  + MicroOperationFormatter.value(version(step.first).value)
                  + evidence(step, second);
          case WR -> second + " observed " + first + "'s " + write(version(step.first));
          case RW -> antiDependency(step, first, second);
          case PROCESS -> "one process executed " + first + " before " + second;
          case REALTIME -> first + " completed before " + second + " began";
        };
    boolean hasKey = relation != Relation.PROCESS && relation != Relation.REALTIME;
    Optional<String> key =
        hasKey
            ? Optional.of(MicroOperationFormatter.value(version(step.first).key.name))
            : Optional.empty();
    return new Dependency(from, to, relation, key, explanation);
  }

  /** The reader may have observed the write too: in another read, or in an incompatible order. */
  private String antiDependency(Step step, String reader, String writer) {
    KeyVersion read = version(step.first);
    KeyVersion later = successor(step).version();
    boolean isList = history.type() == KeyDataType.LIST;
    String missed = writer + "'s " + write(later) + (isList ? "" : evidence(step, writer));
    if (!observed(step.first.source(), later)) {
      return reader + " did not observe " + missed;
    }
    String state =
        read.isInitial()
            ? "the initial state"
            : (isList ? "a list that ends in " : "") + MicroOperationFormatter.value(read.value);
    return reader + " read " + state + ", which precedes " + missed;
  }

  private boolean observed(int transaction, KeyVersion version) {
    return history.steps(transaction).stream()
        .anyMatch(step ->
            step instanceof MicroOp.Read read
                && read.key().equals(version.key.name)
                && read.values().contains(version.value));
  }

  private String evidence(Step step, String writer) {
    Successor successor = successor(step);
    String earlier = MicroOperationFormatter.value(version(step.first).value);
    String later = MicroOperationFormatter.value(successor.version().value);
    return switch (successor.evidence()) {
      case OBSERVED -> "";
      case NEVER_READ -> " (a read found " + earlier + " without " + later + ")";
      case READ_BEFORE_WRITE -> " (it read " + earlier + ", as " + writer + " had)";
      case ASSUMED -> " (the assumptions order " + earlier + " before " + later + ")";
      case SEARCH ->
          history.precedes(version(step.first).writer, step.target)
              ? " ("
                  + earlier
                  + " was written before "
                  + writer
                  + " began, and the opposite order fails too)"
              : " (if " + earlier + " precedes " + later + "; the opposite order fails too)";
    };
  }

  private KeyVersion version(DependencyCycle.Edge edge) {
    return history.versions().get(DependencyEdgeLabel.versionId(edge.label()));
  }

  /** Returns the version that the target of a ww or rw dependency wrote. */
  private Successor successor(Step step) {
    return version(step.last).successors.stream()
        .filter(each -> each.version().writer == step.target)
        .filter(each -> history.type() == KeyDataType.LIST || each.version().overwrittenBy == null)
        .filter(each ->
            step.last.kind() == DependencyEdgeLabel.RW
                || each.evidence() != KeyVersion.Evidence.READ_BEFORE_WRITE)
        .findFirst()
        .orElseThrow();
  }

  private String write(KeyVersion version) {
    return MicroOperationFormatter.write(history.type(), version);
  }
}
