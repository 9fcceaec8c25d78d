package dev.faultline.check;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Classifies the anomaly of a non-linearizable history. The violation's message is left unchanged,
 * because stored failures are matched by it.
 *
 * @param names what the headline calls the subject of an operation
 */
record AnomalyClassifier<S, O, R>(SubHistory<S, O, R> part, Function<Operation, String> names) {
  /** An anomaly whose headline is still in two parts, such as "Stale read" and what was read. */
  record Classified(
      String name, String description, Operation offender, List<Operation> operations) {
    Anomaly anomaly() {
      return new Anomaly(name + ": " + description, offender, operations);
    }
  }

  /** Creates a classifier whose headlines name the clients. */
  AnomalyClassifier(SubHistory<S, O, R> part) {
    this(part, operation -> operation.client().toString());
  }

  Classified of(NonLinearizableSubset found, LongestLinearizablePrefix prefix) {
    // A write that occurs twice in a value misleads the search about the order of the others.
    return repeatedIn(prefix.next()).orElseGet(() -> byKind(found, prefix));
  }

  /** Finds a write, such as an append, that occurs twice in the value that {@code reader} saw. */
  private Optional<Classified> repeatedIn(Operation reader) {
    List<Operation> varying =
        part.effective().stream()
            .filter(each -> part.effect(each) instanceof Model.Effect.Varies)
            .toList();
    Function<S, List<Integer>> authors =
        part.model().authors(varying.stream().map(part::request).toList());
    Set<S> whole = new HashSet<>();
    whole.add(part.model().initial());
    for (Operation each : part.effective()) {
      if (part.effect(each) instanceof Model.Effect.Leaves<S> leaves) {
        whole.add(leaves.state());
      } else if (part.effect(each) instanceof Model.Effect.MayLeave<S> may) {
        whole.add(may.state());
      }
    }
    Set<Long> seen = new HashSet<>();
    Optional<S> state =
        part.result(reader).flatMap(result -> part.model().needs(part.request(reader), result));
    while (state.isPresent()) {
      S left = state.get();
      List<Operation> writers =
          authors.apply(left).stream()
              .map(varying::get)
              .filter(each -> mayLeave(each, left))
              .toList();
      // If a value was also written as a whole, its parts prove nothing.
      if (writers.size() != 1 || whole.contains(left)) {
        return Optional.empty();
      }
      Operation writer = writers.getFirst();
      if (!seen.add(writer.id())) {
        String description =
            describe(writer) + " once, but " + names.apply(reader) + " saw it twice";
        return Optional.of(
            new Classified("Applied twice", description, reader, List.of(writer, reader)));
      }
      state =
          part.effect(writer) instanceof Model.Effect.Varies<S> varies
              ? varies.from().apply(left)
              : Optional.empty();
    }
    return Optional.empty();
  }

  private boolean mayLeave(Operation operation, S state) {
    return part.effect(operation) instanceof Model.Effect.Varies<S> varies
        && varies.mayLeave().test(state);
  }

  private Classified byKind(NonLinearizableSubset found, LongestLinearizablePrefix prefix) {
    List<Operation> named = found.named();
    Operation first = named.getFirst();
    Operation last = named.getLast();
    return switch (found.kind()) {
      case TOO_EARLY ->
          new Classified(
              "Read from the future",
              describe(first) + " before " + describe(last),
              first,
              found.operations());
      case FAILED_WRITE ->
          anomaly(
              "Aborted read",
              describe(first) + ", which failed, and yet " + describe(last),
              found,
              prefix);
      case NEVER_WRITTEN -> anomaly("Value never written", describe(first), found, prefix);
      case TWICE ->
          anomaly(
              "Applied twice",
              describe(first) + " once, but " + describe(named.get(1)) + " and " + describe(last),
              found,
              prefix);
      case OUTDATED -> outdated(found, prefix);
      case BOTH_ORDERS ->
          anomaly(
              "Conflicting orders",
              sequence(named.subList(0, 2)) + "; but " + sequence(named.subList(2, 4)),
              found,
              prefix);
      case NO_ORDER -> unexplained(found, prefix);
    };
  }

  /**
   * Builds an anomaly. It blames the first operation that cannot be linearized if that is among the
   * conflicting ones, and otherwise the last of them to return a result.
   */
  private static Classified anomaly(
      String name,
      String description,
      NonLinearizableSubset found,
      LongestLinearizablePrefix prefix) {
    List<Operation> all = found.operations();
    Operation offender =
        all.contains(prefix.next())
            ? prefix.next()
            : all.stream()
                .filter(operation -> operation.outcome() instanceof Outcome.Ok)
                .max(Comparator.comparingLong(Operation::completed))
                .orElse(all.getLast());
    return new Classified(name, description, offender, all);
  }

  /** Classifies an operation that observed an already overwritten state. */
  private Classified outdated(NonLinearizableSubset found, LongestLinearizablePrefix prefix) {
    Operation last = found.named().getLast();
    String sequence = sequence(found.named());
    if (part.effect(last) instanceof Model.Effect.Nothing || fitsAsRead(last)) {
      return anomaly("Stale read", sequence, found, prefix);
    }
    // The state before a blind write is only inferred from another operation's result.
    return found.witnesses().isEmpty()
        ? anomaly("Lost update", sequence, found, prefix)
        : anomaly(
            "Lost or reordered write",
            sequence + ", but " + describe(found.witnesses().getLast()),
            found,
            prefix);
  }

  /** Returns whether the result shows that the operation only read, if the model does not say. */
  private boolean fitsAsRead(Operation operation) {
    return part.result(operation)
        .flatMap(result -> part.model().needs(part.request(operation), result))
        .filter(state -> after(state, operation).equals(Optional.of(state)))
        .isPresent();
  }

  /**
   * Classifies the first result that cannot be linearized as a stale read, a lost update, a write
   * applied twice or an impossible result. It tries the result on each state of the longest
   * linearizable prefix.
   */
  private Classified unexplained(NonLinearizableSubset found, LongestLinearizablePrefix prefix) {
    Operation next = prefix.next();
    if (!prefix.certain()) {
      return new Classified(
          "Not linearizable",
          "no order explains all results, perhaps from where " + describe(next),
          next,
          found.operations());
    }
    List<S> states = states(prefix.order());
    S latest = states.getLast();
    boolean twice = after(part.model().stepUnseen(latest, part.request(next)), next).isPresent();
    Optional<Classified> stale = stale(prefix.order(), states, next);
    if (stale.isPresent() && !twice) {
      return stale.get();
    }
    return twice && stale.isEmpty()
        ? new Classified(
            "Applied twice",
            describe(next) + ", as if it had taken effect before",
            next,
            found.operations())
        : new Classified(
            "Impossible result",
            describe(next) + ", which no order of the operations explains",
            next,
            found.operations());
  }

  /**
   * Returns a stale read or a lost update if the result of {@code next} matches an old state that
   * had been overwritten before {@code next} began.
   */
  private Optional<Classified> stale(List<Operation> order, List<S> states, Operation next) {
    int fits = order.size();
    while (fits >= 0 && after(states.get(fits), next).isEmpty()) {
      fits--;
    }
    if (fits < 0) {
      return Optional.empty();
    }
    S old = states.get(fits);
    String name = after(old, next).equals(Optional.of(old)) ? "Stale read" : "Lost update";
    // The proof is an earlier, completed operation after which the result no longer fits.
    for (int i = fits; i < order.size(); i++) {
      Operation newer = order.get(i);
      boolean conflicts = after(old, newer).flatMap(state -> after(state, next)).isEmpty();
      if (conflicts && precedes(newer, next)) {
        List<Operation> both = List.of(newer, next);
        return Optional.of(new Classified(name, sequence(both), next, both));
      }
    }
    return Optional.empty();
  }

  private static boolean precedes(Operation one, Operation other) {
    return one.outcome() instanceof Outcome.Ok
        && (one.completed() < other.invoked()
            || (one.completed() == other.invoked() && one.process() == other.process()));
  }

  /** Returns the state before each operation, followed by the final state. */
  private List<S> states(List<Operation> order) {
    List<S> states = new ArrayList<>();
    states.add(part.model().initial());
    for (Operation operation : order) {
      S state = states.getLast();
      states.add(after(state, operation).orElse(state));
    }
    return states;
  }

  /** Returns the next state; empty if the operation cannot return its result in this state. */
  private Optional<S> after(S state, Operation operation) {
    Optional<R> result = part.result(operation);
    return result.isPresent()
        ? part.model().step(state, part.request(operation), result.get())
        : Optional.of(part.model().stepUnseen(state, part.request(operation)));
  }

  /** Describes operations without repeating client or verb: {@code "c2 read v5, then nothing"}. */
  private String sequence(List<Operation> operations) {
    StringBuilder text = new StringBuilder(describe(operations.getFirst()));
    for (int i = 1; i < operations.size(); i++) {
      Operation before = operations.get(i - 1);
      Operation next = operations.get(i);
      String words = words(next);
      String verb = words.substring(0, words.indexOf(' ') + 1);
      text.append(", then ");
      if (!names.apply(next).equals(names.apply(before))) {
        text.append(describe(next));
      } else {
        text.append(words(before).startsWith(verb) ? words.substring(verb.length()) : words);
      }
    }
    return text.toString();
  }

  private String describe(Operation operation) {
    return names.apply(operation) + " " + words(operation);
  }

  private String words(Operation operation) {
    return part.model().describeBriefly(part.request(operation), part.result(operation));
  }
}
