package dev.faultline.check;

import static dev.faultline.check.Partition.NONE;

import dev.faultline.check.Contradiction.Kind;
import dev.faultline.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds small proofs that a partition is not linearizable: an operation that needs what was not
 * there yet, or two {@link Companies} that the times ask to come in both orders.
 *
 * <p>What it finds is a contradiction; it does not find every one.
 */
final class Contradictions {
  private final Partition<?, ?, ?> partition;
  private final Companies companies;

  Contradictions(Partition<?, ?, ?> partition) {
    this.partition = partition;
    this.companies = new Companies(partition);
  }

  /** The contradiction that shows first in time, if there is one. */
  Optional<Contradiction> find() {
    int[] needing = lastNeeding();
    return needsWhatIsNotThereYet()
        .or(() -> outgrown(needing))
        .or(() -> leftTwice(needing))
        .or(this::ignored)
        .or(this::bothOrders);
  }

  /** Somebody needed a state that nobody had begun to bring about. */
  private Optional<Contradiction> needsWhatIsNotThereYet() {
    return IntStream.range(0, partition.completed())
        .filter(i -> partition.needed(i) != NONE && isTooEarly(i, partition.needed(i)))
        .boxed()
        .min(Comparator.comparingLong(partition::returned))
        .map(this::tellTooEarly);
  }

  private boolean isTooEarly(int i, int state) {
    if (companies.producer(state) == NONE) {
      return state != partition.initial();
    }
    return companies.once(state)
        && partition.returned(i) < partition.invoked(companies.producer(state));
  }

  private Contradiction tellTooEarly(int i) {
    int later = companies.producer(partition.needed(i));
    if (later != NONE) {
      return contradiction(
          Kind.TOO_EARLY, partition.describe(i) + " before " + partition.describe(later), i, later);
    }
    Optional<Operation> failed = partition.failedThatLeaves(partition.needed(i));
    String who = partition.describe(i);
    return failed.isPresent()
        ? contradiction(Kind.FAILED_WRITE, partition.describe(failed.get()) + ", and yet " + who, i)
            .and(failed.get())
        : contradiction(Kind.NEVER_WRITTEN, who + ", but nobody ever wrote what it found", i);
  }

  /** Within a company, somebody needed a state after it had been changed into another. */
  private Optional<Contradiction> outgrown(int[] last) {
    int[] first = firstBeyond();
    return IntStream.range(0, partition.named())
        .filter(state -> first[state] != NONE && last[companies.before(state)] != NONE)
        .filter(state -> companies.before(state) != state)
        .mapToObj(state -> new Relapse(first[state], last[companies.before(state)]))
        .filter(relapse -> partition.returned(relapse.first) < partition.invoked(relapse.last))
        .min(Comparator.comparingLong(relapse -> partition.invoked(relapse.last)))
        .map(relapse -> tellRelapse(NONE, relapse.first, relapse.last));
  }

  /** An operation would have to take effect twice, to leave two states that somebody needed. */
  private Optional<Contradiction> leftTwice(int[] needing) {
    int[] known = new int[partition.size()];
    Arrays.fill(known, NONE);
    for (int state = 0; state < partition.named(); state++) {
      int producer = companies.producer(state);
      if (producer != NONE && companies.once(state) && needing[state] != NONE) {
        if (known[producer] != NONE) {
          return Optional.of(tellTwice(producer, needing[known[producer]], needing[state]));
        }
        known[producer] = state;
      }
    }
    return Optional.empty();
  }

  private Contradiction tellTwice(int producer, int one, int other) {
    return contradiction(
        Kind.TWICE,
        partition.describe(producer)
            + " once, but "
            + partition.describe(one)
            + " and "
            + partition.describe(other),
        producer,
        one,
        other);
  }

  /** Somebody changed the state within a span, and nobody of that company noticed. */
  private Optional<Contradiction> ignored() {
    return IntStream.range(0, partition.completed())
        .filter(i -> companies.of(i) == NONE && partition.alwaysChanges(i))
        .filter(i -> spanAround(i) != NONE)
        .boxed()
        .min(Comparator.comparingLong(partition::returned))
        .map(i -> tellIgnored(i, spanAround(i)));
  }

  /** The company that surely came in part before an operation and in part after it. */
  private int spanAround(int i) {
    int span = companies.furthestOf(companies.spansBefore(partition.invoked(i)));
    return span != NONE && companies.lastBegin(span) > partition.returned(i) ? span : NONE;
  }

  private Contradiction tellIgnored(int i, int span) {
    return tellRelapse(firstToEnd(span), i, firstToBeginAfter(i, span));
  }

  /** Two operations in the order of their times, which is not that of the states. */
  private record Relapse(int first, int last) {}

  /** For each state, who needed it and began last. */
  private int[] lastNeeding() {
    int[] last = nobody();
    for (int i = 0; i < partition.size(); i++) {
      int state = partition.needed(i);
      if (state != NONE
          && (last[state] == NONE || partition.invoked(i) > partition.invoked(last[state]))) {
        last[state] = i;
      }
    }
    return last;
  }

  /** For each state, who ended first of those that found it or what it was changed into. */
  private int[] firstBeyond() {
    int[] first = nobody();
    IntStream.range(0, partition.completed())
        .filter(i -> partition.needed(i) != NONE)
        .boxed()
        .sorted(Comparator.comparingLong(partition::returned))
        .forEach(i -> {
          int state = partition.needed(i);
          while (companies.once(state) && first[state] == NONE) {
            first[state] = i;
            state = companies.before(state);
          }
        });
    return first;
  }

  private int[] nobody() {
    int[] operations = new int[partition.named()];
    Arrays.fill(operations, NONE);
    return operations;
  }

  /** Two companies that would each have to come first. */
  private Optional<Contradiction> bothOrders() {
    int[] spans = companies.spans();
    // Of two spans that overlap, the one that begins later reaches into the other.
    Stream<Pair> ofSpans =
        IntStream.range(1, spans.length).mapToObj(k -> new Pair(companies.furthestOf(k), spans[k]));
    Stream<Pair> ofOthers =
        IntStream.range(0, partition.named())
            .filter(state ->
                companies.once(state) && companies.home(state) == state && !companies.isSpan(state))
            .mapToObj(state -> new Pair(spanBefore(state), state));
    return Stream.concat(ofSpans, ofOthers)
        .filter(pair -> pair.span != NONE)
        .filter(pair -> companies.firstEnd(pair.state) < companies.lastBegin(pair.span))
        .min(Comparator.comparingLong(this::shows))
        .map(this::tellBothOrders);
  }

  /** A state whose company came after the beginning of a span of another state. */
  private record Pair(int span, int state) {}

  private int spanBefore(int state) {
    return companies.furthestOf(companies.spansBefore(companies.lastBegin(state)));
  }

  private long shows(Pair pair) {
    return Math.max(companies.firstEnd(pair.span), companies.firstEnd(pair.state));
  }

  private Contradiction tellBothOrders(Pair pair) {
    int firstOfOne = firstToEnd(pair.span);
    int firstOfOther = firstToEnd(pair.state);
    int thenOther = firstToBeginAfter(firstOfOne, pair.state);
    int thenOne = firstToBeginAfter(firstOfOther, pair.span);
    if (firstOfOne == NONE || thenOther == firstOfOther) {
      return tellRelapse(firstOfOne, firstOfOther, thenOne);
    }
    if (thenOne == firstOfOne) {
      return tellRelapse(firstOfOther, firstOfOne, thenOther);
    }
    return contradiction(
        Kind.BOTH_ORDERS,
        partition.describe(firstOfOne)
            + " before "
            + partition.describe(thenOther)
            + ", but "
            + partition.describe(firstOfOther)
            + " before "
            + partition.describe(thenOne),
        firstOfOne,
        thenOther,
        firstOfOther,
        thenOne);
  }

  private Contradiction tellRelapse(int first, int between, int last) {
    if (first == NONE) {
      return contradiction(
          Kind.OUTDATED,
          partition.describe(between) + ", and after that " + partition.describe(last),
          between,
          last);
    }
    return contradiction(
        Kind.OUTDATED,
        partition.describe(first)
            + ", then "
            + partition.describe(between)
            + ", and after that "
            + partition.describe(last),
        first,
        between,
        last);
  }

  /** Of a company, who ended first; nobody for the initial state, which was there before all. */
  private int firstToEnd(int state) {
    return state == partition.initial()
        ? NONE
        : company(state).min(Comparator.comparingLong(partition::returned)).orElseThrow();
  }

  private int firstToBeginAfter(int operation, int state) {
    long end = operation == NONE ? Companies.BEFORE_ALL : partition.returned(operation);
    return company(state)
        .filter(i -> partition.invoked(i) > end)
        .min(Comparator.comparingLong(partition::invoked))
        .orElseThrow();
  }

  private Stream<Integer> company(int state) {
    return companies.members(state).boxed();
  }

  /** A contradiction between operations, and those whose results tell about them. */
  private Contradiction contradiction(Kind kind, String message, int... operations) {
    int[] others =
        Arrays.stream(operations)
            .map(partition::witness)
            .filter(i -> i != NONE && Arrays.stream(operations).noneMatch(named -> named == i))
            .distinct()
            .toArray();
    String shown =
        Arrays.stream(others).mapToObj(partition::describe).collect(Collectors.joining(" and "));
    return new Contradiction(
        kind,
        Arrays.stream(operations).mapToObj(partition::at).toList(),
        Arrays.stream(others).mapToObj(partition::at).toList(),
        shown.isEmpty() ? message : message + "; compare " + shown);
  }
}
