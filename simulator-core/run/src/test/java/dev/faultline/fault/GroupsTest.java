package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.Verdict;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.Outcome;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that aim at a kind of server, or at clients. */
class GroupsTest {
  private final Stage stage =
      new Stage()
          .grouping("coordinators", 0, "n1")
          .grouping("participants", 1, "n2", "n3", "n4")
          .serving((context, operation, done) -> done.accept(new Outcome.Ok<>("done")));

  private static Effect crash(Target target) {
    return new Effect.Crash(target, false);
  }

  private static Runs runs(FaultAction... faults) {
    return new Runs()
        .nodes(5)
        .lasting(Duration.ofSeconds(1))
        .workload(Runs.kv(3, Optional.of(new Rate(50))))
        .faults(List.of(faults));
  }

  private List<NodeId> hit(Target target) {
    return stage.play(runs(fault("f", 10, 10, crash(target)))).run().faults().getFirst().nodes();
  }

  @Test
  @DisplayName("a group is all of it, or so many that are up")
  void targets() {
    assertThat(hit(new Target.Group("participants"))).isEqualTo(ids("n2", "n3", "n4"));
    assertThat(hit(new Target.Group("clients"))).isEqualTo(ids("c1", "c2", "c3"));
    assertThat(hit(new Target.RandomOf(1, "coordinators"))).isEqualTo(ids("n1"));
    assertThat(hit(new Target.RandomOf(2, "participants")))
        .hasSize(2)
        .isSubsetOf(ids("n2", "n3", "n4"));
    assertThat(hit(new Target.RandomOf(2, "clients"))).hasSize(2).isSubsetOf(ids("c1", "c2", "c3"));
  }

  @Test
  @DisplayName("of a group, nobody is drawn who is down")
  void onlyThoseThatAreUp() {
    FaultAction first = fault("a", 10, 50, crash(new Target.Named(ids("n2", "n4"))));
    FaultAction second = fault("b", 20, 10, crash(new Target.RandomOf(2, "participants")));
    assertThat(stage.play(runs(first, second)).run().faults().get(1).nodes()).isEqualTo(ids("n3"));
  }

  @Test
  @DisplayName("a recording names the servers that were hit")
  void recording() {
    Target drawn = new Target.Group("participants");
    assertThat(stage.play(runs(fault("f", 10, 10, crash(drawn)))).run().actions())
        .extracting(FaultAction::effect)
        .containsExactly(crash(new Target.Named(ids("n2", "n3", "n4"))));
  }

  @Test
  @DisplayName("a group that the system does not have is noticed before the run")
  void unknown() {
    Runs runs = runs(fault("f", 10, 10, crash(new Target.Group("zones"))));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stage.play(runs))
        .withMessage("there is no group zones");
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "clients", "random", "n7", "c1", "Zones", "zone 1", ""})
  @DisplayName("no group has a name that means something else")
  void names(String name) {
    stage.grouping(name, 0, "n5");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stage.play(runs()))
        .withMessage(
            "a group of servers cannot be called '"
                + name
                + "': the name is reserved, or is not a valid group name");
  }

  @Test
  @DisplayName("a group is made of servers of the system")
  void strangers() {
    stage.grouping("zones", 0, "n5", "n6");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stage.play(runs()))
        .withMessageContaining("'zones' must be a non-empty subset of");
  }

  @Test
  @DisplayName("when the faults are over, as many of each group start as the system needs")
  void recovery() {
    stage.recovering(1, Duration.ofSeconds(1));
    Simulation simulation =
        stage.play(
            runs(
                    fault("a", 10, crash(new Target.Group("coordinators"))),
                    fault("b", 20, crash(new Target.Named(ids("n2")))),
                    fault("c", 30, crash(new Target.Named(ids("n5")))))
                .recovering());
    simulation.run();
    assertThat(simulation.isUp(NodeId.of("n1"))).isTrue();
    assertThat(simulation.isUp(NodeId.of("n2"))).isFalse();
    assertThat(simulation.isUp(NodeId.of("n5"))).isFalse();
  }

  @Test
  @DisplayName("a core has as many of each group as the system needs")
  void core() {
    stage.recovering(3, Duration.ofSeconds(1));
    Simulation simulation =
        stage.play(
            runs(fault("a", 10, crash(new Target.Named(ids("n1", "n2")))))
                .recovering(HealingPolicy.CORE));
    simulation.run();
    assertThat(simulation.isUp(NodeId.of("n1"))).isTrue();
    assertThat(simulation.isUp(NodeId.of("n2"))).isFalse();
  }

  @Test
  @DisplayName("clients that crashed for good stay down as long as one is left")
  void oneClientIsLeft() {
    assertThat(recovered(new Target.RandomOf(2, "clients"), HealingPolicy.ALL)).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"ALL", "CORE"})
  @DisplayName("somebody has to show that the system works: clients start again when none is left")
  void noClientIsLeft(HealingPolicy healing) {
    assertThat(recovered(new Target.Group("clients"), healing)).containsExactly("c1", "c2", "c3");
  }

  /** The clients that complete an operation after the faults; all were frozen, some are down. */
  private Set<String> recovered(Target crashed, HealingPolicy healing) {
    RunResult result =
        stage
            .play(
                runs(
                        fault("a", 10, crash(crashed)),
                        fault("b", 20, new Effect.Pause(new Target.Group("clients"))))
                    .recovering(healing))
            .run();
    assertThat(result.verdict()).isNotEqualTo(Verdict.VIOLATION);
    return result.history().stream()
        .filter(operation -> operation.invoked() >= result.duration())
        .filter(operation -> operation.outcome() instanceof Outcome.Ok<?>)
        .map(operation -> operation.client().name())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
