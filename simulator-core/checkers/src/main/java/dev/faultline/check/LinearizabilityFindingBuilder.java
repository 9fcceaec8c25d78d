package dev.faultline.check;

import dev.faultline.check.Finding.Dependency;
import dev.faultline.check.Finding.Relation;
import dev.faultline.check.Finding.Witness;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the {@link Finding} of a non-linearizable history from the operations that it names. */
public final class LinearizabilityFindingBuilder {
  private final SubHistory<?, ?, ?> part;
  private final List<Witness> witnesses = new ArrayList<>();
  private final List<Dependency> dependencies = new ArrayList<>();

  public LinearizabilityFindingBuilder(Model<?, ?, ?> model) {
    part = new SubHistory<>(model);
  }

  /** Returns whether an operation precedes another, as {@link HistoryChecker} defines it. */
  public static boolean precedes(Operation first, Operation second) {
    return first.outcome() instanceof Outcome.Ok
        && (first.completed() < second.invoked()
            || (first.completed() == second.invoked()
                && first.process() == second.process()
                && Linearizability.BY_INVOCATION.compare(first, second) < 0));
  }

  /** Returns the label of an operation, which becomes a witness. */
  public String label(Operation operation) {
    return witnesses.get(indexOf(operation)).label();
  }

  /** Returns the label of an operation, which becomes a witness, and what it did. */
  public String describe(Operation operation) {
    return label(operation) + " " + part.phrase(operation);
  }

  /** Records why one operation must precede another. */
  public void order(Operation first, Operation second, Relation relation, String explanation) {
    order(first, second, relation, Optional.empty(), explanation);
  }

  /** Records why one operation must precede another, and the key that this concerns. */
  public void order(
      Operation first,
      Operation second,
      Relation relation,
      Optional<String> key,
      String explanation) {
    dependencies.add(new Dependency(indexOf(first), indexOf(second), relation, key, explanation));
  }

  /** Records that one operation precedes another in real time, if it does. */
  public void orderInTime(Operation first, Operation second) {
    if (precedes(first, second)) {
      String explanation = label(first) + " completed before " + label(second) + " was invoked";
      order(first, second, Relation.REALTIME, explanation);
    }
  }

  /** Returns the finding, whose type is the title in lower case with hyphens. */
  public Finding build(String title, String summary) {
    String type = title.toLowerCase(Locale.ROOT).replace(' ', '-');
    return new Finding(type, title, summary + ".", 1, witnesses, dependencies);
  }

  /** Adds a step for another part of the witness's operation, such as a dequeue of a drain. */
  private Witness withPart(Witness witness, Operation operation) {
    if (operation == witness.operation() || !(operation.outcome() instanceof Outcome.Ok)) {
      return witness;
    }
    List<String> steps =
        Stream.concat(witness.steps().stream(), Stream.of(part.phrase(operation)))
            .distinct()
            .toList();
    return new Witness(witness.label(), witness.operation(), steps);
  }

  private int indexOf(Operation operation) {
    for (int i = 0; i < witnesses.size(); i++) {
      if (witnesses.get(i).operation().id() == operation.id()) {
        witnesses.set(i, withPart(witnesses.get(i), operation));
        return i;
      }
    }
    String label = "O" + (witnesses.size() + 1);
    witnesses.add(new Witness(label, operation, List.of(part.phrase(operation))));
    return witnesses.size() - 1;
  }
}
