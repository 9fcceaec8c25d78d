package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.onFact;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.node.Shutdown;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which faults end before the recovery phase, among five servers. */
class HealingTest {
  private static final String[] SERVERS = {"n1", "n2", "n3", "n4", "n5"};

  private final Testbed bed = new Testbed(new Runs().nodes(5)).clients("c1", "c2");

  private FaultInjector under(Effect... effects) {
    IntStream.range(0, effects.length).forEach(i -> bed.plan(fault("f" + i, 0, effects[i])));
    return bed.at(10).faults();
  }

  private void addAdministrator() {
    record Obedient() implements Testbed.Passive, Administrator<Object> {
      @Override
      public void carryOut(Order order, Consumer<OrderOutcome> done) {
        done.accept(new OrderOutcome.Done());
      }

      @Override
      public void giveUp() {}
    }
    bed.cluster().addAdministrator(bed.start("admin", context -> new Obedient()));
  }

  @Test
  void theCoreIsTheBestConnectedServersThatReachEachOther() {
    assertThat(
            under(partition(new Cut.Groups(List.of(ids("n1", "n3"), ids("n2", "n4", "n5")))))
                .healCore(3))
        .isEqualTo(ids("n2", "n4", "n5"));
  }

  @Test
  void theCorePrefersOpenLinksWithinItToConnectionsOutsideIt() {
    assertThat(
            under(oneWay("n1", "n2"), oneWay("n3", "n4"), oneWay("n4", "n5"), oneWay("n5", "n3"))
                .healCore(2))
        .isEqualTo(ids("n1", "n3"));
  }

  @Test
  void faultsOutsideTheCoreStayUntilAllServersAreHealed() {
    List<NodeId> core =
        under(
                crash("n1"),
                pause("n2"),
                partition(new Cut.Isolate(named("n2", "n3"))),
                oneWay("c1", "n4"),
                oneWay("n2", "c1"))
            .healCore(3);

    assertThat(core).isEqualTo(ids("n3", "n4", "n5"));
    assertThat(bed.down(SERVERS)).containsExactly("n1");
    assertThat(bed.machine("n2").isPaused()).isTrue();
    assertThat(bed.disconnected("c1", "n2", "n3", "n4")).containsExactly("n2/n3", "n2/n4");

    bed.faults().healServers();

    assertThat(bed.down(SERVERS)).isEmpty();
    assertThat(bed.machine("n2").isPaused()).isFalse();
    assertThat(bed.disconnected(SERVERS)).isEmpty();
  }

  @Test
  void permanentCrashesEndOnlyAsFarAsNeededAndThoseOfClientsStay() {
    under(crash("c1"), crash("n1"), crash("n2"), crash("n3")).heal(3);
    assertThat(bed.down("c1", "n1", "n2", "n3")).containsExactly("c1", "n2", "n3");

    bed.faults().healServers();
    assertThat(bed.down("c1", "n1", "n2", "n3")).containsExactly("c1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void healingRestartsAServerThatEndedByItselfAndCancelsWhatWaits(boolean onlyCore) {
    bed.plan(onFact("fact", "Led", 1, 0, pause("n2")));
    FaultInjector faults = under(new Effect.Pause(new Target.Leader()));
    bed.machine("n1").kill();

    if (onlyCore) {
      assertThat(faults.healCore(5)).hasSize(5);
    } else {
      faults.heal(3);
    }

    assertThat(bed.down(SERVERS)).isEmpty();
    assertThat(bed.report("n3", new Stage.Led(1)).injected()).isEmpty();
  }

  @Test
  void aWipedServerCountsAsDownUntilACommandAddsItBack() {
    addAdministrator();
    bed.plan(fault("wipe", 0, 1, new Effect.Crash(named("n1", "n2", "n3"), true))).at(1);
    assertThat(new RecoveryQuorumSelector(bed.cluster(), bed.network()).of(2))
        .isEqualTo(ids("n4", "n5"));
    bed.plan(
        fault("add", 2, new Effect.Order(new AdminRequest.Add(false), named("n1"))),
        fault(
            "replace",
            3,
            new Effect.Order(new AdminRequest.Replace(Optional.of(NodeId.of("n2"))), named("n2"))),
        fault("members", 4, new Effect.Order(new AdminRequest.Members(), new Target.All())));

    assertThat(LongStream.rangeClosed(1, 4).map(time -> bed.at(time).cluster().membersUp()))
        .containsExactly(2L, 3L, 4L, 5L);
  }

  @Test
  void healingTheCoreEndsAllOtherKindsOfFaultsAndDisarmsDiskTriggers() {
    StartCondition sync =
        new StartCondition.OnDisk(StartCondition.DiskPoint.BEFORE_SYNC, Optional.empty(), 1);
    bed.plan(new FaultAction("sync", sync, Optional.empty(), crash("n1")));
    under(loss(1), crash("c1")).healCore(3);

    bed.machine("n1").disk().sync(() -> bed.send("n1", "c1", "a"));

    assertThat(bed.arrivals()).containsExactly("11.5ms c1");
  }

  @Test
  void theCoreTakesWhatEachGroupNeedsAndIsFilledUpToItsSize() {
    bed.cluster().addGroup("a", ids("n4", "n5"), 1);
    bed.cluster().addGroup("b", ids("n3", "n4", "n5"), 2);

    assertThat(under(crash("n3", "n4", "n5")).healCore(3)).isEqualTo(ids("n1", "n3", "n4"));
  }

  @Test
  void aServerThatIsStillShuttingDownIsKilledBeforeTheMembersAreCounted() {
    record Lingering() implements Testbed.Passive {
      @Override
      public void stop(Shutdown shutdown) {}
    }
    bed.cluster().addServer(bed.start("n6", context -> new Lingering()), true);
    FaultInjector faults = under(new Effect.Stop(named("n6"), Duration.ofSeconds(1)));
    assertThat(bed.down("n6")).isEmpty();

    faults.heal(4);

    assertThat(bed.down("n6")).containsExactly("n6");
  }
}
