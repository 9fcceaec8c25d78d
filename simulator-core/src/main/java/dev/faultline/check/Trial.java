package dev.faultline.check;

import dev.faultline.check.Contradiction.Kind;
import dev.faultline.check.Linearizability.Counterexample;
import java.util.List;
import java.util.Optional;

/**
 * One partition before its judges, cheapest first: a thrifty search, a thorough one, a look for a
 * contradiction, each for a moment; then the searches again for as long as the budget lasts.
 */
final class Trial {
  // What a first look may cost: this much, and so much for each operation.
  private static final long QUICK_STEPS = 20_000;
  private static final long QUICK_STEPS_EACH = 20;

  private final Part<?, ?, ?> part;
  private Verdict verdict = Verdict.UNDECIDED;
  private Optional<Counterexample> counterexample = Optional.empty();

  /** Nothing is judged yet. */
  Trial(Part<?, ?, ?> part) {
    this.part = part;
  }

  Verdict verdict() {
    return verdict;
  }

  /** How many operations are judged. */
  int operations() {
    return part.effective().size();
  }

  /** Why the verdict is a violation, when it is. */
  Optional<Counterexample> counterexample() {
    return counterexample;
  }

  /** Searches for a moment, then looks for a contradiction. */
  void lookQuickly(Budget budget) {
    Partition<?, ?, ?> partition = part.number(true, budget.maxWords());
    Search.End end = searchQuickly(partition, true, budget);
    if (end != Search.End.FOUND && hasUnknown(partition)) {
      end = searchQuickly(partition, false, budget);
    }
    if (end != Search.End.FOUND) {
      Optional<Contradiction> contradiction =
          new Contradictions(part.number(false, budget.maxWords())).find();
      if (contradiction.isPresent() || end == Search.End.EXHAUSTED) {
        convict(partition, contradiction);
      }
    }
  }

  /** Searches to the end, or to the end of the budget, if the quick look did not decide. */
  void lookClosely(Budget budget) {
    if (verdict != Verdict.UNDECIDED) {
      return;
    }
    Partition<?, ?, ?> partition = part.number(true, budget.maxWords());
    if (hasUnknown(partition)) {
      search(partition, true, budget, budget.left() / 2);
    }
    if (verdict == Verdict.UNDECIDED
        && search(partition, false, budget, budget.left()) == Search.End.EXHAUSTED) {
      convict(partition, Optional.empty());
    }
  }

  /** Only then do a thrifty and a thorough search differ. */
  private static boolean hasUnknown(Partition<?, ?, ?> partition) {
    return partition.completed() < partition.size();
  }

  private Search.End searchQuickly(Partition<?, ?, ?> partition, boolean thrifty, Budget budget) {
    return search(partition, thrifty, budget, QUICK_STEPS + QUICK_STEPS_EACH * partition.size());
  }

  private Search.End search(
      Partition<?, ?, ?> partition, boolean thrifty, Budget budget, long steps) {
    Budget slice = budget.slice(steps);
    Search.End end = new Search(partition, thrifty, slice).run();
    budget.join(slice);
    if (end == Search.End.FOUND) {
      verdict = Verdict.PASS;
    }
    return end;
  }

  private void convict(Partition<?, ?, ?> partition, Optional<Contradiction> contradiction) {
    LongestPrefix prefix =
        LongestPrefix.of(part, contradiction.map(Contradiction::shows).orElse(Long.MAX_VALUE));
    Contradiction reason = contradiction.orElseGet(() -> noOrder(partition, prefix));
    verdict = Verdict.VIOLATION;
    counterexample =
        Optional.of(
            new Counterexample(
                prefix.order(),
                prefix.next(),
                reason.operations(),
                reason.message(),
                Optional.of(new Anomalies<>(part).of(reason, prefix))));
  }

  /** What to say when no few operations show what is wrong. */
  private Contradiction noOrder(Partition<?, ?, ?> partition, LongestPrefix prefix) {
    String what =
        prefix.certain()
            ? "no order explains that " + partition.describe(prefix.next())
            : "no order explains all " + partition.size() + " operations";
    return prefix.order().isEmpty()
        ? new Contradiction(Kind.NO_ORDER, List.of(prefix.next()), List.of(), what)
        : new Contradiction(
            Kind.NO_ORDER,
            List.of(prefix.order().getLast(), prefix.next()),
            List.of(),
            what
                + "; one that explains the "
                + prefix.order().size()
                + " before ends with "
                + partition.describe(prefix.order().getLast()));
  }
}
