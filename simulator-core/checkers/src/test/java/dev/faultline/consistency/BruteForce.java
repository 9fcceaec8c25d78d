package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.SEQUENTIAL;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;
import static dev.faultline.check.Verdict.PASS;
import static dev.faultline.check.Verdict.UNDECIDED;
import static dev.faultline.check.Verdict.VIOLATION;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides the models by trying every order and every set of writes. For the session guarantees it
 * shares the checker's {@link ReplicaAssumptions}; {@link ReplicatedStore} does not.
 */
final class BruteForce {
  /** An access of the operation with this index. */
  private record Step(int operation, Access access) {}

  private final List<Operation> history;
  private final List<Step> writes = new ArrayList<>();
  private final List<Step> reads = new ArrayList<>();

  private BruteForce(List<Operation> history) {
    this.history = history;
    for (int i = 0; i < history.size(); i++) {
      for (Access access : StoreModel.accessesOf(history.get(i))) {
        if (!(access instanceof Access.Mismatch)) {
          (access.writes() ? writes : reads).add(new Step(i, access));
        }
      }
    }
  }

  static Verdict verdict(List<Operation> history, ConsistencyModel model) {
    if (holds(history, model, true)) {
      return PASS;
    }
    boolean aboutWrites = model == MONOTONIC_WRITES || model == WRITES_FOLLOW_READS;
    return aboutWrites && holds(history, model, false) && !holds(history, MONOTONIC_READS, true)
        ? UNDECIDED
        : VIOLATION;
  }

  private static boolean holds(
      List<Operation> history, ConsistencyModel model, boolean withAssumptions) {
    return outcomes(history).stream()
        .anyMatch(effective ->
            model == SEQUENTIAL
                ? interleaves(effective, Map.of())
                : new BruteForce(effective).anySources(new ArrayList<>(), model, withAssumptions));
  }

  /** Returns whether, for each key, one order of its writes explains all of these reads. */
  static boolean converges(List<Operation> history, List<Operation> finalReads) {
    List<Access> reads =
        finalReads.stream()
            .flatMap(read -> StoreModel.accessesOf(read).stream())
            .filter(read -> !(read instanceof Access.Mismatch))
            .toList();
    return reads.stream()
        .map(Access::key)
        .distinct()
        .allMatch(key ->
            outcomes(history).stream()
                .flatMap(
                    effective -> permutations(new BruteForce(effective).writesOf(key)).stream())
                .anyMatch(order ->
                    reads.stream()
                        .allMatch(read -> !read.key().equals(key) || returns(order, read))));
  }

  /** Returns whether every read returns the result of some writes. */
  static boolean hasValidReads(List<Operation> history) {
    return outcomes(history).stream()
        .map(BruteForce::new)
        .anyMatch(each -> each.reads.stream().noneMatch(read -> each.sourcesOf(read).isEmpty()));
  }

  /** Returns each set of operations that may have taken effect. */
  private static List<List<Operation>> outcomes(List<Operation> history) {
    return subsets(
            history.stream().filter(each -> each.outcome() instanceof Outcome.Unknown).toList())
        .stream()
        .map(unknown ->
            history.stream()
                .filter(each -> each.outcome() instanceof Outcome.Ok || unknown.contains(each))
                .toList())
        .toList();
  }

  private static boolean interleaves(List<Operation> rest, Map<Object, Object> state) {
    Set<Long> processes = new HashSet<>();
    for (Operation next : rest) {
      if (processes.add(next.process())
          && new StoreModel()
              .step(state, (StoreModel.Request) next.operation(), true)
              .filter(after -> interleaves(without(rest, next), after))
              .isPresent()) {
        return true;
      }
    }
    return rest.isEmpty();
  }

  private List<Step> writesOf(Object key) {
    return writes.stream().filter(write -> write.access().key().equals(key)).toList();
  }

  private List<List<Step>> sourcesOf(Step read) {
    return subsets(writesOf(read.access().key())).stream()
        .flatMap(subset ->
            read.access() instanceof Access.Read
                ? permutations(subset).stream()
                : Stream.of(subset))
        .filter(order ->
            returns(order, read.access()) && order.stream().skip(1).noneMatch(BruteForce::replaces))
        .toList();
  }

  private boolean anySources(
      List<List<Step>> chosen, ConsistencyModel model, boolean withAssumptions) {
    if (chosen.size() == reads.size()) {
      return new Execution(chosen, model, withAssumptions).isValid();
    }
    return sourcesOf(reads.get(chosen.size())).stream()
        .anyMatch(sources -> anySources(with(chosen, sources), model, withAssumptions));
  }

  /** The history with the writes that each read returned. */
  private final class Execution {
    private final List<List<Step>> sources;
    private final ConsistencyModel model;
    private final boolean withAssumptions;
    private final boolean[][] causal;
    private final boolean[][] guaranteed;

    Execution(List<List<Step>> sources, ConsistencyModel model, boolean withAssumptions) {
      this.sources = sources;
      this.model = model;
      this.withAssumptions = withAssumptions;
      causal =
          closure((a, b) ->
              session(a, b) || observed((write, reader) -> write.operation() == a && reader == b));
      guaranteed =
          closure((a, b) ->
              model == MONOTONIC_WRITES
                  ? session(a, b)
                  : model == WRITES_FOLLOW_READS
                      && observed((write, reader) -> write.operation() == a && upTo(reader, b)));
    }

    boolean isValid() {
      if (IntStream.range(0, history.size()).anyMatch(i -> causal[i][i])) {
        return false;
      }
      boolean[][] before = model == CAUSAL ? causal : knownOrder();
      List<Integer> writers = writes.stream().map(Step::operation).distinct().toList();
      return permutations(writers).stream()
          .filter(order -> isSorted(order, (a, b) -> before[a][b]))
          .anyMatch(order ->
              IntStream.range(0, reads.size())
                  .allMatch(i -> explains(order, reads.get(i), sources.get(i))));
    }

    private boolean explains(List<Integer> order, Step read, List<Step> returned) {
      List<Step> ofKey =
          writesOf(read.access().key()).stream()
              .sorted(Comparator.comparingInt(write -> order.indexOf(write.operation())))
              .toList();
      if (model == CAUSAL) {
        return returns(
            ofKey.stream().filter(write -> causal[write.operation()][read.operation()]).toList(),
            read.access());
      }
      int replaced =
          !returned.isEmpty() && replaces(returned.getFirst())
              ? ofKey.indexOf(returned.getFirst())
              : 0;
      return ofKey.stream()
              .skip(replaced)
              .allMatch(write -> returned.contains(write) || !required(write, read.operation()))
          && (!(read.access() instanceof Access.Read) || isSorted(returned, this::isDependency));
    }

    private boolean required(Step write, int read) {
      return switch (model) {
        case READ_YOUR_WRITES -> session(write.operation(), read);
        case MONOTONIC_READS ->
            observed((seen, reader) -> seen.equals(write) && session(reader, read));
        default ->
            observed((seen, reader) ->
                (withAssumptions ? upTo(reader, read) : reader == read)
                    && (isDependency(write, seen)
                        || (seen.equals(write)
                            && writes.stream().anyMatch(other -> isDependency(other, seen)))));
      };
    }

    private boolean isDependency(Step earlier, Step later) {
      return guaranteed[earlier.operation()][later.operation()]
          && (model == MONOTONIC_WRITES
              || observed((seen, reader) ->
                  upTo(reader, later.operation())
                      && (seen.equals(earlier) || isDependency(earlier, seen))));
    }

    private boolean[][] knownOrder() {
      boolean[][] known =
          closure((a, b) ->
              guaranteed[a][b]
                  || (withAssumptions
                      && (writes.stream()
                              .anyMatch(write ->
                                  write.operation() == a && session(a, b) && writesKey(b, write))
                          || observed((write, reader) ->
                              write.operation() == a
                                  && writesKey(b, write)
                                  && (model == READ_YOUR_WRITES
                                      ? upTo(reader, b)
                                      : reader == b)))));
      boolean[][] withAppends = closure((a, b) -> known[a][b] || appendsTo(b, a));
      return closure((a, b) -> known[a][b] || (appendsTo(b, a) && !withAppends[b][a]));
    }

    private boolean appendsTo(int append, int base) {
      return sources.stream()
          .anyMatch(value ->
              value.size() > 1
                  && replaces(value.getFirst())
                  && value.getFirst().operation() == base
                  && value.stream().skip(1).anyMatch(write -> write.operation() == append));
    }

    private boolean writesKey(int operation, Step like) {
      return writesOf(like.access().key()).stream()
          .anyMatch(write -> write.operation() == operation);
    }

    /** Returns whether some write, and an operation that returned it, pass a test. */
    private boolean observed(BiPredicate<Step, Integer> test) {
      for (int i = 0; i < reads.size(); i++) {
        for (Step write : sources.get(i)) {
          if (test.test(write, reads.get(i).operation())) {
            return true;
          }
        }
      }
      return false;
    }
  }

  private boolean session(int a, int b) {
    return a < b && history.get(a).process() == history.get(b).process();
  }

  private boolean upTo(int a, int b) {
    return a == b || session(a, b);
  }

  private interface Edges {
    boolean has(int from, int to);
  }

  private boolean[][] closure(Edges edges) {
    int size = history.size();
    boolean[][] reaches = new boolean[size][size];
    for (int via = -1; via < size; via++) {
      for (int a = 0; a < size; a++) {
        for (int b = 0; b < size; b++) {
          reaches[a][b] |= via < 0 ? edges.has(a, b) : reaches[a][via] && reaches[via][b];
        }
      }
    }
    return reaches;
  }

  private static boolean replaces(Step write) {
    return write.access() instanceof Access.Write;
  }

  private static boolean returns(List<Step> writes, Access read) {
    Object value = null;
    for (Step write : writes) {
      value = StoreModel.apply(value, write.access());
    }
    return StoreModel.allows(value, read);
  }

  private static <T> boolean isSorted(List<T> order, BiPredicate<T, T> before) {
    return IntStream.range(0, order.size())
        .noneMatch(i ->
            order.subList(0, i).stream().anyMatch(earlier -> before.test(order.get(i), earlier)));
  }

  private static <T> List<List<T>> subsets(List<T> all) {
    return all.isEmpty()
        ? List.of(all)
        : subsets(all.subList(0, all.size() - 1)).stream()
            .flatMap(rest -> Stream.of(rest, with(rest, all.getLast())))
            .toList();
  }

  private static <T> List<List<T>> permutations(List<T> all) {
    return all.size() < 2
        ? List.of(all)
        : all.stream()
            .flatMap(
                last -> permutations(without(all, last)).stream().map(rest -> with(rest, last)))
            .toList();
  }

  private static <T> List<T> with(List<T> list, T last) {
    List<T> longer = new ArrayList<>(list);
    longer.add(last);
    return longer;
  }

  private static <T> List<T> without(List<T> list, T element) {
    List<T> shorter = new ArrayList<>(list);
    shorter.remove(element);
    return shorter;
  }
}
