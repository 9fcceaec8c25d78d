package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.order.OrderOutcome;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What becomes of what is asked of the administrator, and whom faults mean afterwards. */
class AdminCommandsTest {
  private static final Stage.Office OBEDIENT =
      (order, done) -> done.accept(new OrderOutcome.Done());

  private final Stage stage = new Stage();

  private static Effect order(AdminRequest ask, String... servers) {
    return new Effect.Order(ask, named(servers));
  }

  private static Effect add(String... servers) {
    return order(new AdminRequest.Add(false), servers);
  }

  private static final AdminRequest BY_A_SPARE = new AdminRequest.Replace(Optional.empty());

  private List<FaultSpan> run(Runs runs) {
    return result(runs).faults();
  }

  private RunResult result(Runs runs) {
    return stage.play(runs.spares(2)).run();
  }

  @Test
  @DisplayName("an order is given in a handler of its own, and its fault ends when it is done")
  void done() {
    stage.administeredBy((order, done) ->
        stage
            .context("admin")
            .timer("work", () -> done.accept(new OrderOutcome.Done()))
            .restart(5_000_000));
    FaultSpan span = run(new Runs().fault(fault("o", 10, add("n4")))).getFirst();
    assertThat(stage.log()).containsExactly("10ms admin is told to Add[server=n4, learner=false]");
    assertThat(span.kind().word()).isEqualTo("add");
    assertThat(span.label()).isEqualTo("add n4");
    assertThat(span.to()).isEqualTo(Duration.ofMillis(15).toNanos());
  }

  @Test
  @DisplayName("an order that is refused says why")
  void refused() {
    stage.administeredBy((order, done) -> done.accept(new OrderOutcome.Refused("no room")));
    FaultSpan span = run(new Runs().fault(fault("o", 10, add("n4")))).getFirst();
    assertThat(span.label()).isEqualTo("add n4: refused: no room");
    assertThat(span.to()).isEqualTo(Duration.ofMillis(10).toNanos());
  }

  @Test
  @DisplayName("an order that takes too long is given up, and the next is given")
  void givenUp() {
    stage.administeredBy((order, done) -> {});
    List<FaultSpan> spans =
        run(
            new Runs()
                .fault(fault("a", 10, 20, add("n4")))
                .fault(fault("b", 15, order(new AdminRequest.Transfer(), "n2"))));
    assertThat(stage.log())
        .containsExactly(
            "10ms admin is told to Add[server=n4, learner=false]",
            "30ms admin gives up",
            "30ms admin is told to Transfer[to=n2]");
    assertThat(spans.getFirst().label()).isEqualTo("add n4: given up");
  }

  @Test
  @DisplayName("orders enter the fingerprint with all they say, and giving up says nothing more")
  void contents() {
    stage.administeredBy((order, done) -> {});
    Runs add = new Runs().spares(2).fault(fault("a", 10, 20, add("n4")));
    Options contents = Options.DEFAULT.withContents(true);
    Runs other = new Runs().spares(2).fault(fault("a", 10, 20, add("n5")));
    assertThat(stage.play(add, contents).run().fingerprint())
        .isNotEqualTo(stage.play(other, contents).run().fingerprint());
  }

  @Test
  @DisplayName("an order that was given up while it waited is never given")
  void givenUpWaiting() {
    stage.administeredBy((order, done) -> {});
    run(new Runs().fault(fault("a", 10, add("n4"))).fault(fault("b", 15, 5, add("n5"))));
    assertThat(stage.log()).hasSize(1);
  }

  @Test
  @DisplayName("orders about several servers are given in turn")
  void inTurn() {
    stage.administeredBy(OBEDIENT);
    run(new Runs().fault(fault("o", 10, order(new AdminRequest.Remove(), "n1", "n2"))));
    assertThat(stage.log())
        .containsExactly(
            "10ms admin is told to Remove[server=n1]", "10ms admin is told to Remove[server=n2]");
  }

  @Test
  @DisplayName("a spare that is up takes the place, and the recording says which")
  void drawnSpare() {
    stage.administeredBy(OBEDIENT);
    Runs runs =
        new Runs()
            .fault(fault("down", 5, crash("n4")))
            .fault(fault("o", 10, order(BY_A_SPARE, "n2")));
    RunResult result = result(runs);
    assertThat(result.actions().getLast().effect())
        .isEqualTo(order(new AdminRequest.Replace(Optional.of(NodeId.of("n5"))), "n2"));
    assertThat(result.faults().getLast().label()).isEqualTo("replace n2 by n5");
  }

  @Test
  @DisplayName("where no spare is up there is nobody to take the place")
  void noSpare() {
    stage.administeredBy(OBEDIENT);
    List<FaultSpan> spans =
        run(
            new Runs()
                .fault(fault("down", 5, crash("n4", "n5")))
                .fault(fault("o", 10, order(BY_A_SPARE, "n2"))));
    assertThat(spans.getLast().skipped()).isEqualTo("no spare is up");
    assertThat(stage.log()).isEmpty();
  }

  @Test
  @DisplayName("a recording with orders replays to the same fingerprint")
  void replays() {
    stage.administeredBy(OBEDIENT);
    Runs runs = new Runs().spares(2).fault(fault("o", 10, order(BY_A_SPARE, "n2")));
    RunSettings settings = runs.settings();
    RunResult first = stage.play(runs).run();
    RunSettings replay = settings.replaying(first.actions(), first.operations());
    Stage again = new Stage().administeredBy(OBEDIENT);
    RunResult second = new Simulation(again, replay, Options.DEFAULT).run();
    assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
  }

  /** Whom a target means at 20 ms, after the members became these. */
  private List<NodeId> hit(Target target, List<List<NodeId>> joined) {
    Runs runs = new Runs().fault(fault("hit", 20, new Effect.Pause(target)));
    stage.administeredBy(OBEDIENT);
    Simulation simulation = stage.play(runs.spares(2));
    simulation.runUntil(Duration.ofMillis(10));
    for (int i = 0; i < joined.size(); i++) {
      Stage.Joined fact = new Stage.Joined(10 - i, joined.get(i));
      stage.context("n1").timer("join", () -> stage.context("n1").report(fact)).restart(1 + i);
    }
    return new ArrayList<>(simulation.run().faults().getFirst().nodes());
  }

  @Test
  @DisplayName("targets mean the members of the start until others are reported")
  void firstMembers() {
    assertThat(hit(new Target.All(), List.of())).isEqualTo(ids("n1", "n2", "n3"));
    assertThat(hit(new Target.Spare(), List.of())).containsAnyOf(NodeId.of("n4"), NodeId.of("n5"));
  }

  @Test
  @DisplayName("targets mean the newest members, even when older ones are reported later")
  void newestMembers() {
    List<List<NodeId>> joined =
        List.of(ids("n1", "n3", "n4", "n5"), ids("n1", "n2", "n3", "n4", "n5"));
    assertThat(hit(new Target.All(), joined)).isEqualTo(ids("n1", "n3", "n4", "n5"));
    assertThat(hit(new Target.Majority(), joined)).hasSize(3).doesNotContain(NodeId.of("n2"));
    assertThat(hit(new Target.Spare(), joined)).isEqualTo(ids("n2"));
  }

  @Test
  @DisplayName("a majority of the present members heals; whoever is none may stay down")
  void healsMembers() {
    Simulation simulation = healed(new Stage.Joined(1, ids("n1", "n3", "n4")));
    assertThat(simulation.isUp(NodeId.of("n1"))).isTrue();
    assertThat(simulation.isUp(NodeId.of("n2"))).isFalse();
    assertThat(simulation.isUp(NodeId.of("n4"))).isFalse();
  }

  @Test
  @DisplayName("as many of the present members heal as their system needs")
  void healsCoreOfMembers() {
    Simulation simulation = healed(new Stage.JoinedWith(1, ids("n1", "n3", "n4"), 3));
    assertThat(simulation.isUp(NodeId.of("n1"))).isTrue();
    assertThat(simulation.isUp(NodeId.of("n2"))).isFalse();
    assertThat(simulation.isUp(NodeId.of("n4"))).isTrue();
  }

  /** After a run in which n2, n1 and n4 crash for good. */
  private Simulation healed(Membership members) {
    stage.administeredBy(OBEDIENT).recovering(3, Duration.ofSeconds(1));
    Runs runs =
        new Runs()
            .lasting(Duration.ofMillis(100))
            .recovering()
            .workload(Runs.kv(1, Optional.empty()))
            .fault(fault("a", 20, crash("n2")))
            .fault(fault("b", 30, crash("n1")))
            .fault(fault("c", 40, crash("n4")));
    stage.opening((id, context) -> {
      if (id.equals(NodeId.of("n3"))) {
        context.timer("join", () -> context.report(members)).restart(10_000_000);
      }
    });
    Simulation simulation = stage.play(runs.spares(2));
    simulation.run();
    return simulation;
  }

  /** n2 and n3 crash for good, and n1 reports that it decides alone. */
  private Simulation shrunk(Stage.Office office, FaultAction... more) {
    stage.administeredBy(office).recovering(3, Duration.ofSeconds(1));
    Runs runs =
        new Runs()
            .lasting(Duration.ofMillis(100))
            .recovering()
            .workload(Runs.kv(1, Optional.empty()))
            .fault(fault("down", 20, crash("n2", "n3")));
    List.of(more).forEach(runs::fault);
    stage.opening((id, context) -> {
      if (id.equals(NodeId.of("n1"))) {
        context
            .timer("shrink", () -> context.report(new Stage.Joined(1, ids("n1"))))
            .restart(10_000_000);
      }
    });
    Simulation simulation = stage.play(runs);
    simulation.run();
    return simulation;
  }

  @Test
  @DisplayName("after orders that were carried out, the members that are known suffice")
  void healsKnownMembers() {
    FaultAction order = fault("o", 5, order(new AdminRequest.Remove(), "n2", "n3"));
    assertThat(shrunk(OBEDIENT, order).isUp(NodeId.of("n2"))).isFalse();
  }

  @Test
  @DisplayName("while an order for other members is uncertain, whoever may decide starts again")
  void healsAll() {
    Stage.Office deaf = (order, done) -> {};
    FaultAction open = fault("o", 5, order(new AdminRequest.Members(), "n1"));
    assertThat(shrunk(deaf, open).isUp(NodeId.of("n2"))).isTrue();
    FaultAction transfer = fault("o", 5, order(new AdminRequest.Transfer(), "n1"));
    assertThat(shrunk(deaf, transfer).isUp(NodeId.of("n2"))).isFalse();
    Stage.Office unwilling = (order, done) -> done.accept(new OrderOutcome.Refused("no"));
    assertThat(shrunk(unwilling, open).isUp(NodeId.of("n2"))).isTrue();
  }

  @Test
  @DisplayName("orders and spares need a system that takes orders")
  void nobodyToAsk() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stage.play(new Runs().fault(fault("o", 10, add("n3")))))
        .withMessage("the system accepts no admin commands");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> stage.play(new Runs().spares(1)))
        .withMessage("spares cannot be added, because the system accepts no admin commands");
  }

  @Test
  @DisplayName("a replacement and a transfer are for one server at a time")
  void oneAtATime() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> order(BY_A_SPARE, "n1", "n2"))
        .withMessage("this admin command must name exactly one server");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Effect.Order(new AdminRequest.Transfer(), new Target.Majority()));
  }

  @Test
  @DisplayName("an upgraded server runs the other system from its next life on, the others do not")
  void upgrade() {
    Stage old = new Stage().opening((id, context) -> context.disk().cell("old").write(id));
    Stage next = new Stage().opening((id, context) -> context.disk().cell("new").write(id));
    Runs runs =
        new Runs()
            .upgrade(next)
            .fault(fault("u", 10, 5, new Effect.Upgrade(named("n2"))))
            .fault(fault("c", 20, 5, crash("n2", "n3")));
    old.play(runs).run();
    assertThat(next.context("n2").disk().cell("new").read().whole()).isPresent();
    assertThat(old.context("n3").disk().cell("new").read().whole()).isEmpty();
  }

  @Test
  @DisplayName("an upgrade needs something to upgrade to")
  void nothingToUpgradeTo() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> stage.play(new Runs().fault(fault("u", 1, new Effect.Upgrade(named("n2"))))))
        .withMessage("no upgrade is configured for n1 (system.upgrade)");
  }

  @Test
  @DisplayName("members start on formatted disks; spares and wiped servers on blank ones")
  void format() {
    stage
        .administeredBy(OBEDIENT)
        .formatting((id, disk) -> disk.cell("id").write(id.name()))
        .opening((id, context) ->
            stage.note(
                id + " finds " + context.disk().cell("id").read().whole().orElse("nothing")));
    stage
        .play(
            new Runs()
                .nodes(1)
                .spares(1)
                .fault(fault("c", 10, 10, crash("n1")))
                .fault(fault("w", 30, 10, new Effect.Crash(named("n1"), true))))
        .run();
    assertThat(stage.log())
        .containsExactly(
            "0s n1 finds n1", "0s n2 finds nothing", "20ms n1 finds n1", "40ms n1 finds nothing");
  }
}
