package dev.faultline.assertions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.CoverageAccumulator;
import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class AssertionsTest {

  static final class Overdraws {
    public static void main(String[] arguments) {
      for (int balance = 2; balance > -2; balance--) {
        Assert.always(balance >= 0, "the balance is not negative", "account", new int[] {balance});
      }
      Assert.unreachable("the account is closed");
      Runs.hang();
    }
  }

  static final class Ticks {
    public static void main(String[] arguments) throws InterruptedException {
      Consumer<String> reference = Assert::reachable;
      reference.accept("own: by reference");
      for (int tick = 1; tick <= 3; tick++) {
        Thread.sleep(1000);
        for (int i = 0; i < 300_000; i++) {
          Assert.sometimes(tick >= 2, "own: a late tick");
          Assert.always(i >= 0, "own: holds");
        }
        Assert.sometimes(false, "own: never true");
        Assert.sometimes(false, "own: computed " + arguments.length);
      }
      Runs.hang();
    }

    static void neverCalled(Object value, long[] numbers) {
      Assert.reachable("own: dead code");
      Assert.unreachable("own: is no goal");
      Assert.always(value != null, "own: plain details", "a constant", numbers[0] * 2.5 + 1);
      Assert.always(
          true,
          "own: conditional details",
          value instanceof String text && text.isEmpty() ? "empty" : "full " + value);
      Assert.always(true, "own: conditional array", numbers.length > 1 ? new Object[] {"a"} : null);
      Assert.always(true, "own: not".concat(" constant"), "own: a detail");
    }
  }

  public static final class PassesWhenRepeated implements FinalCheck<Object, Object> {
    private static int attempts;

    public PassesWhenRepeated(List<String> servers) {}

    @Override
    public void check(List<HistoryEntry<Object, Object>> history) {
      Assert.always(++attempts > 1, "is charged at most once");
      assert attempts > 1;
    }
  }

  @Test
  void aFailedAlwaysInAFinalCheckIsNotRepeated() {
    String check = "system.config.finalCheck.main=" + PassesWhenRepeated.class.getName();

    assertThat(Runs.violation(Ticks.class, "duration=1ms", check).message())
        .isEqualTo("check failed the assertion 'is charged at most once'");
  }

  @Test
  void aFailedAlwaysIsAViolationWithNodeDetailsAndStack() {
    Violation violation = Runs.violation(Overdraws.class);

    assertThat(violation.check()).isEqualTo("program/assertion");
    assertThat(violation.message())
        .isEqualTo("n1 failed the assertion 'the balance is not negative'");
    assertThat(violation.stack().orElseThrow())
        .startsWith("details: account, [-1]\n")
        .contains("Overdraws.main(AssertionsTest.java:");
  }

  @Test
  void anAssertionCanBeIgnoredByItsMessageOrItsClass() {
    assertThat(
            Runs.violation(Overdraws.class, "system.config.ignoredAssertions=[the balance]")
                .message())
        .isEqualTo("n1 reached the unreachable 'the account is closed'");

    SeedRun run =
        Runs.of(
            Overdraws.class, "system.config.ignoredAssertions=[" + Overdraws.class.getName() + "]");
    assertThat(run.result().violations()).isEmpty();
    assertThat(Runs.goals(run, "balance")).isEmpty();
  }

  @Test
  void assertionsAreCoverageGoalsEvenIfTheyNeverRun() {
    SeedRun run = Runs.of(Ticks.class);

    assertThat(run.result().violations()).isEmpty();
    assertThat(Runs.goals(run, "own: "))
        .containsExactlyInAnyOrder(
            new FactCounts.Sign("own: a late tick", true, true),
            new FactCounts.Sign("own: by reference", true, true),
            new FactCounts.Sign("evaluated: own: holds", true, true),
            new FactCounts.Sign("own: never true", true, false),
            new FactCounts.Sign("own: computed 0", true, false),
            new FactCounts.Sign("own: dead code", true, false),
            new FactCounts.Sign("evaluated: own: plain details", true, false),
            new FactCounts.Sign("evaluated: own: conditional details", true, false),
            new FactCounts.Sign("evaluated: own: conditional array", true, false));
    assertThat(run.census().facts())
        .as("once for each instant")
        .containsEntry("own: a late tick", 2L);
  }

  @Test
  void aCampaignListsWhatNoSeedReached() {
    CoverageAccumulator coverage = new CoverageAccumulator(List.of());
    coverage.add(Runs.of(Ticks.class, "duration=1500ms"));
    assertThat(coverage.coverage().signsNeverSeen(true)).contains("own: a late tick");

    coverage.add(Runs.of(Ticks.class, "duration=2500ms"));
    assertThat(coverage.coverage().signsNeverSeen(true))
        .contains("own: dead code", "own: computed 0")
        .doesNotContain("own: a late tick");
  }

  @Test
  void aGoalTriggersFaults() {
    SeedRun run =
        Runs.of(Ticks.class, "faults=[{on: {fact: 'own: a late tick'}, crash: {target: n1}}]");

    assertThat(run.result().faults().getFirst().from()).isBetween(2_000_000_000L, 2_100_000_000L);
  }

  @Test
  void outsideTheSimulatorTheyDoNothing() {
    Assert.always(false, "is false");
    Assert.unreachable("is reached");
  }

  /** The class has no annotation, so {@code StableApiTest} does not see it. */
  @Test
  void theSignaturesAreStable() {
    assertThat(List.of(Assert.class.getDeclaredMethods()))
        .map(Method::toGenericString)
        .map(method ->
            method
                .replace("public static void dev.faultline.assertions.Assert.", "")
                .replace("java.lang.", ""))
        .contains(
            "always(boolean,String,Object...)",
            "unreachable(String,Object...)",
            "sometimes(boolean,String)",
            "reachable(String)");
  }
}
