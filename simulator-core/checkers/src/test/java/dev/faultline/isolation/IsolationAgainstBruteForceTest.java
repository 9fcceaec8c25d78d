package dev.faultline.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.isolation.SimulatedDatabase.Load;
import dev.faultline.isolation.SimulatedDatabase.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class IsolationAgainstBruteForceTest {
  private static final int SEEDS = Integer.getInteger("faultline.seeds", 1_000);
  private static final List<Mode> MODES = List.of(Mode.values());

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_ANY,
      names = {
        ".*SERIALIZABLE",
        ".*SNAPSHOT_ISOLATION",
        ".*READ_COMMITTED",
        ".*_ATOMIC_VIEW",
        "READ_ATOMIC"
      })
  void agreesOnSmallHistories(ConsistencyModel level) {
    int valid = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      boolean lists = seed % 2 == 0;
      List<Operation> history = history(lists, seed);
      if (history.stream().noneMatch(each -> each.outcome() instanceof Outcome.Ok)) {
        continue;
      }
      IsolationChecker checker =
          lists ? IsolationChecker.listAppend() : IsolationChecker.rwRegister(Set.of());
      boolean expected = BruteForceIsolation.satisfies(history, lists, level);
      HistoryReport exact = checker.exhaustive().check(history, level);
      HistoryReport inferred = checker.elleCompatible().check(history, level);

      assertThat(exact.verdict())
          .as("seed %s: %s", seed, history)
          .isEqualTo(expected ? Verdict.PASS : Verdict.VIOLATION);
      HistoryReport byDefault = checker.check(history, level);
      assertThat(byDefault.verdict()).isEqualTo(exact.verdict());
      assertThat(byDefault.warnings().stream().anyMatch(each -> each.startsWith("Elle does not")))
          .as("seed %s", seed)
          .isEqualTo(!expected && inferred.verdict() != Verdict.VIOLATION);
      if (inferred.verdict() != exact.verdict()) {
        assertThat(inferred.verdict()).as("seed %s", seed).isNotEqualTo(Verdict.VIOLATION);
        assertThat(inferred.warnings()).isNotEmpty();
      }
      // Whatever is ruled out must be violated, also where it is not the level that was asked.
      for (HistoryReport report :
          List.of(
              exact,
              checker
                  .exhaustive()
                  .check(history, checker.models().get(seed / 2 % checker.models().size())))) {
        assertThat(expected && report.ruledOut().stream().anyMatch(level::implies))
            .as("seed %s", seed)
            .isFalse();
      }
      valid += expected ? 1 : 0;
    }
    assertThat(valid).isBetween(SEEDS / 10, SEEDS * 9 / 10);
  }

  /** Returns a database's history with coarse times, so that some are equal, and some damage. */
  private static List<Operation> history(boolean lists, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Load load =
        new Load(lists, random.nextInt(2, 8), random.nextInt(1, 5), random.nextInt(1, 5), 100, 0.1);
    List<Operation> original =
        SimulatedDatabase.history(MODES.get(random.nextInt(MODES.size())), load, random.nextLong());
    int tick = random.nextInt(1, 4);
    List<Operation> history = new ArrayList<>();
    for (Operation each : original) {
      Outcome<?> outcome =
          each.outcome() instanceof Outcome.Ok && random.nextInt(6) == 0
              ? damage(each, original, lists, random)
              : each.outcome();
      history.add(
          new Operation(
              each.id(),
              each.client(),
              each.process(),
              each.operation(),
              outcome,
              0,
              each.invoked() / tick,
              each.completed() / tick));
    }
    return history;
  }

  private static Outcome<?> damage(
      Operation operation, List<Operation> history, boolean lists, SplittableRandom random) {
    List<MicroOp> steps = new ArrayList<>(BruteForceIsolation.steps(operation));
    int index = random.nextInt(steps.size());
    if (!(steps.get(index) instanceof MicroOp.Read read)) {
      return random.nextBoolean() ? new Outcome.Failed<>("aborted") : new Outcome.Unknown<>();
    }
    List<Object> values = new ArrayList<>();
    for (Operation other : history) {
      for (MicroOp step : BruteForceIsolation.steps(other)) {
        if (step instanceof MicroOp.Write write
            && (write.key().equals(read.key()) || random.nextInt(50) == 0)) {
          values.add(write.value());
        }
      }
    }
    Collections.shuffle(values, random);
    steps.set(
        index,
        new MicroOp.Read(
            read.key(), values.stream().limit(lists ? random.nextInt(4) : 1).toList()));
    return new Outcome.Ok<>(new Transaction(steps));
  }
}
