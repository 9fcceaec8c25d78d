package dev.faultline.campaign.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.budget.Budgets;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.testkit.GroupedServersTestProtocol;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultBudgetAssumptionsTest {
  private static Condition wipesBeyond(int wiped, int servers) {
    FaultBudget budget = new FaultBudget(wiped, wiped, new ClockAssumption.None(), false);
    Budgets budgets = new Budgets(budget, new LinkedHashMap<>());
    return FaultBudgetAssumptions.of(
            budgets, ScenarioNodes.numbered("n", servers), Duration.ofSeconds(10))
        .stream()
        .filter(assumption -> assumption.name().equals("servers lose their disk"))
        .flatMap(assumption -> assumption.beyond().stream())
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName("disks are lost one after the other, all of them within the trial")
  void wipes() {
    assertThat(wipesBeyond(1, 3).settings())
        .isEqualTo(
            List.of(
                "faults=[{ at: 1s, for: 200ms, wipe: { target: n1 } },"
                    + " { at: 5s, for: 200ms, wipe: { target: n2 } }]"));
    assertThat(wipesBeyond(49, 99).settings().getFirst())
        .startsWith("faults=[{ at: 1s, for: 80ms, wipe: { target: n1 } }, { at: 1.16s, ")
        .endsWith("{ at: 8.84s, for: 80ms, wipe: { target: n50 } }]");
  }

  @Test
  @DisplayName("servers of groups that tolerate different things fail group by group")
  void groups() {
    List<Assumption> assumptions =
        new FaultToleranceTester(
                "grouped", 4, List.of(), Protocols.of(List.of(new GroupedServersTestProtocol())), 1)
            .assumptions();
    assertThat(assumptions)
        .extracting(Assumption::name)
        .startsWith("coordinators crash for good")
        .contains("participants lose their disk")
        .doesNotContain("servers crash for good");
    assertThat(assumptions.getFirst().inside()).isEmpty();
    assertThat(assumptions)
        .filteredOn(assumption -> assumption.name().equals("participants crash for good"))
        .singleElement()
        .extracting(assumption -> assumption.inside().orElseThrow())
        .isEqualTo(
            new Condition(
                "1 of 3",
                List.of("faults=[{ at: 1s, crash: { target: { random: 1, of: participants } } }]"),
                true));
    assertThat(assumptions)
        .filteredOn(assumption -> assumption.name().equals("participants lose their disk"))
        .singleElement()
        .extracting(assumption -> assumption.inside().orElseThrow().settings().getFirst())
        .isEqualTo("faults=[{ at: 1s, for: 200ms, wipe: { target: n2 } }]");
  }

  private static final TimingAssumption NONE = TimingAssumption.NONE;

  private static Assumption named(String name, TimingAssumption all, TimingAssumption some) {
    Protocols protocols = Protocols.of(List.of(new GroupedServersTestProtocol(all, some)));
    return new FaultToleranceTester("grouped", 4, List.of(), protocols, 1)
        .assumptions().stream()
            .filter(assumption -> assumption.name().equals(name))
            .findFirst()
            .orElseThrow();
  }

  private static List<String> words(Assumption assumption) {
    return Stream.of(assumption.inside(), assumption.beyond())
        .map(condition -> condition.map(Condition::words).orElse("-"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "messages are lost,        20 %,         -, -, 20 %",
    "messages are delayed,     up to 100 ms, -, up to 20 ms, up to 200 ms",
    "links are cut,            repeatedly,   -, -, repeatedly",
    "messages are altered,     noticed,      unnoticed, -, noticed",
    "coordinators are cut off, -,            1 of 1, -, 1 of 1",
    "participants are cut off, 1 of 3,       2 of 3, -, 1 of 3",
    "participants freeze,      1 of 3,       2 of 3, -, 1 of 3",
    "participants pause,       up to 1 s,    -, up to 20 ms, up to 200 ms",
    "wall clocks jump,         by an hour,   -, -, by an hour",
    "participants crash for good, 1 of 3,    2 of 3, 1 of 3, 2 of 3"
  })
  @DisplayName("what a system relies on is tried within its bound and beyond it")
  void timing(String name, String inside, String beyond, String insideBound, String beyondBound) {
    Duration bound = Duration.ofMillis(20);
    TimingAssumption all = NONE.messagesWithin(bound).pausesWithin(bound).withoutClockJumps();
    assertThat(words(named(name, NONE, NONE))).containsExactly(inside, beyond);
    assertThat(words(named(name, all, NONE))).containsExactly(insideBound, beyondBound);
  }

  @Test
  @DisplayName("pauses of a group go by its own bound")
  void pausesOfAGroup() {
    TimingAssumption some = NONE.pausesWithin(Duration.ofMillis(20));
    assertThat(words(named("coordinators pause", NONE, some))).containsExactly("up to 1 s", "-");
    assertThat(words(named("participants pause", NONE, some)))
        .containsExactly("up to 20 ms", "up to 200 ms");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("whatever is tried inside is tolerated, and what is tried beyond is not")
  void trials(boolean picky) {
    Duration bound = Duration.ofMillis(20);
    TimingAssumption all =
        picky
            ? NONE.messagesWithin(bound).pausesWithin(bound).withoutPartitions().withoutClockJumps()
            : NONE;
    Protocols protocols = Protocols.of(List.of(new GroupedServersTestProtocol(all, NONE)));
    FaultToleranceTester trials = new FaultToleranceTester("grouped", 4, List.of(), protocols, 1);
    for (Assumption assumption : trials.assumptions()) {
      assumption
          .inside()
          .ifPresent(condition ->
              assertThat(permits(trials, condition, protocols)).as(assumption.name()).isTrue());
      assumption
          .beyond()
          .filter(condition -> !condition.served())
          .ifPresent(condition ->
              assertThat(permits(trials, condition, protocols)).as(assumption.name()).isFalse());
    }
  }

  private static boolean permits(
      FaultToleranceTester trials, Condition condition, Protocols protocols) {
    return FaultBudgetCheck.permits(trials.scenario(condition), protocols);
  }
}
