package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.onFact;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.history.LeaderSpan;
import dev.faultline.network.NamedMessage;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.trace.Appointment;
import dev.faultline.trace.FaultStarted;
import dev.faultline.trace.Following;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When faults begin, and what the injector records of them. */
class FaultInjectorTest {
  private static final Effect PAUSE_REPORTER = new Effect.Pause(new Target.Reporter());
  private static final Effect PAUSE_LEADER = new Effect.Pause(new Target.Leader());

  private record Appointed() implements Appointment {}

  private record SteppedDown() implements Following {}

  private record Json(String typeName) implements NamedMessage {
    @Override
    public Map<String, Object> fields() {
      return Map.of();
    }
  }

  private final Testbed bed = new Testbed(new Runs().lasting(Duration.ofMillis(100)));
  private final FaultInjector faults = bed.faults();

  private static FaultRule rule(FaultRule.Schedule schedule, Effect effect) {
    return new FaultRule("r", schedule, Optional.of(DurationRange.parse("1ms")), effect);
  }

  @Test
  void aMessageTriggersAFaultAtItsSenderOrItsReceiver() {
    for (Object message : List.of(new Stage.Letter(new Stage.Note("a")), new Json("Note"))) {
      Testbed own = new Testbed();
      for (MessageTrigger.Point point : MessageTrigger.Point.values()) {
        MessageTrigger trigger = new MessageTrigger("Note", point);
        own.plan(
            new FaultAction(
                point.name(),
                new StartCondition.OnEvent(trigger, Optional.empty(), 1, Duration.ofMillis(5)),
                Optional.empty(),
                PAUSE_REPORTER));
      }
      own.send("n3", "n1", "another type").at(10).send("n1", "n2", message);

      assertThat(own.injected())
          .containsExactly("SENT pause n1 15..10000", "RECEIVED pause n2 16..10000");
    }
  }

  @Test
  void aClientThatReportsIsHitOnlyByAStopOrPauseInASystemWithGroups() {
    bed.clients("c1").cluster().addGroup("servers", ids("n1"), 1);
    Target reporter = new Target.Reporter();
    bed.plan(
        onFact("pause", "Seen", 1, 1, PAUSE_REPORTER),
        onFact("crash", "Seen", 1, 1, new Effect.Crash(reporter, false)),
        onFact("wipe", "Seen", 1, 1, new Effect.Crash(reporter, true)),
        onFact("slow", "Seen", 1, 1, new Effect.SlowDisk(reporter, 2)));

    assertThat(bed.report("c1", new Stage.Seen("it")).injected())
        .containsExactly("pause pause c1 1..100", "crash crash c1 1..100");
  }

  @Test
  void heldFaultsBeginAtTheReleaseAndKeepTheirLength() {
    faults.hold();
    bed.plan(fault("f", 5, 10, crash("n1")), fault("later", 60, 10, crash("n2")));
    bed.plan(
        rule(
            new FaultRule.Every(
                Duration.ofMillis(20), Duration.ZERO, Optional.of(Duration.ofMillis(70))),
            pause("n3")));
    assertThat(bed.at(30).faults().idle())
        .extracting(IdleFault::id)
        .containsExactly("f", "later", "r");
    assertThat(faults.idle()).allMatch(idle -> idle.why().contains("set up"));

    faults.release();

    assertThat(bed.injected())
        .containsExactly(
            "r.1 pause n3 30..31",
            "f crash n1 30..40",
            "r.2 pause n3 50..51",
            "later crash n2 60..70");
  }

  @Test
  void aFaultCanBeAppliedAndEndedFromOutside() {
    bed.at(5).faults().apply(fault("a", 0, crash("n1")));
    faults.apply(fault("b", 0, crash("n2")));
    faults.planEnd("a", 20 * MILLI);
    Runnable end =
        faults.applyScheduled(
            "step", FaultKind.CRASH, NodeId.of("n3"), "crash n3", bed.machine("n3")::crash);
    bed.at(30);
    end.run();

    assertThat(bed.down("n1", "n2", "n3")).containsExactly("n2", "n3");
    assertThat(bed.injected())
        .containsExactly("step crash n3 5..30", "a crash n1 5..20", "b crash n2 5..100");
    assertThat(faults.times().first()).isEqualTo(5 * MILLI);
    assertThat(faults.times().changeUpTo(30 * MILLI)).isEqualTo(20 * MILLI);
    assertThat(bed.facts()).filteredOn(FaultStarted.class::isInstance).hasSize(2);
  }

  @Test
  void aRuleGoesOnAfterAFaultWasSkipped() {
    bed.plan(
        rule(
            new FaultRule.AtRandom(new Rate(200), Duration.ZERO, Duration.ZERO, Optional.empty()),
            PAUSE_LEADER));
    bed.plan(
        new FaultRule(
            "s",
            new FaultRule.AtRandom(
                new Rate(200), Duration.ZERO, Duration.ZERO, Optional.of(Duration.ofMillis(50))),
            Optional.empty(),
            new Effect.Pause(new Target.Spare())));

    assertThat(bed.drain().faults().spans()).extracting(FaultSpan::id).contains("r.3", "s.3");
    assertThat(faults.spans())
        .filteredOn(span -> span.id().startsWith("s"))
        .allMatch(span -> span.from() < 50 * MILLI);
  }

  @Test
  void theTurnsOfEachOccurrenceHaveTheirOwnIdsAndCountAsTheirRule() {
    Effect rolling =
        new Effect.RollingRestart(crash("n1", "n2"), Duration.ofMillis(1), Duration.ofMillis(2), 1);
    bed.plan(
            new FaultRule(
                "r",
                new FaultRule.Every(Duration.ofMillis(50), Duration.ZERO, Optional.empty()),
                Optional.empty(),
                rolling))
        .drain();

    assertThat(faults.spans())
        .extracting(FaultSpan::id)
        .hasSize(4)
        .doesNotHaveDuplicates()
        .allMatch(id -> FaultRule.idOf(id).equals("r"));
  }

  @Test
  void faultsThatExpandBeginJustAfterTheSyncThatTriggersThem() {
    StartCondition sync =
        new StartCondition.OnDisk(
            StartCondition.DiskPoint.AFTER_SYNC, Optional.of(NodeId.of("n1")), 1);
    Effect rolling =
        new Effect.RollingRestart(crash("n2"), Duration.ofMillis(1), Duration.ofMillis(1), 1);
    bed.plan(
        new FaultAction("roll", sync, Optional.empty(), rolling),
        new FaultAction("cut", sync, Optional.empty(), new PartitionNemesis(Duration.ofHours(1))));
    assertThat(faults.idle()).hasSize(2).allMatch(idle -> idle.why().contains("sync of n1"));

    bed.machine("n1").disk().sync(() -> {});

    assertThat(bed.drain().faults().spans())
        .extracting(FaultSpan::from)
        .hasSizeGreaterThan(1)
        .containsOnly(MILLI / 2 + 1);
  }

  @Test
  void theTargetLeaderFollowsAppointmentsAndSkipsServersThatCannotLead() {
    bed.cluster().declareNonLeaders(ids("n3"));
    bed.plan(fault("f", 0, 50, PAUSE_LEADER))
        .at(5)
        .report("n3", new Stage.Led(1))
        .at(10)
        .report("n2", new Appointed());

    assertThat(bed.injected()).containsExactly("f pause n2 10.000001..60.000001");
    assertThat(faults.leaderships()).as("an appointment is no election").isEqualTo(1);
  }

  @Test
  void aLeaderIsCurrentUntilItStepsDownOrRestarts() {
    Cluster cluster =
        bed.report("n1", new Stage.Led(1)).at(5).report("n2", new SteppedDown()).cluster();
    assertThat(cluster.currentLeader()).contains(NodeId.of("n1"));
    bed.at(10).report("n1", new SteppedDown());
    assertThat(cluster.currentLeader()).isEmpty();

    bed.at(20).report("n2", new Stage.Led(2)).plan(fault("f", 30, 5, crash("n2"))).at(30);
    assertThat(cluster.currentLeader()).isEmpty();
    assertThat(bed.at(40).cluster().currentLeader()).isEmpty();
    assertThat(faults.leaders(100 * MILLI))
        .containsExactly(
            new LeaderSpan(NodeId.of("n1"), 1, 0, 10 * MILLI),
            new LeaderSpan(NodeId.of("n2"), 2, 20 * MILLI, 30 * MILLI));
  }

  @Test
  void aGroupIncludesItsSparesButARandomChoiceTakesOnlyMembers() {
    Testbed spares = new Testbed(new Runs().nodes(2).spares(2));
    spares.cluster().addGroup("brokers", ids("n1", "n2"), 1);
    spares.cluster().addSparesToGroup("brokers", ids("n3", "n4"));
    spares.report("n1", new Stage.Joined(1, ids("n1", "n3")));
    spares.plan(
        fault("all", 1, 1, new Effect.Pause(new Target.Group("brokers"))),
        fault("random", 3, 1, new Effect.Pause(new Target.RandomOf(4, "brokers"))),
        fault("minority", 5, 1, new Effect.Pause(new Target.Minority())));

    assertThat(spares.injected())
        .containsExactly("all pause n1 n2 n3 n4 1..2", "random pause n1 n3 3..4");
  }

  @Test
  void aMessageFaultIsSpentWhenItsLastMessageHasBeenDelayedOrCopied() {
    Duration later = Duration.ofMillis(7);
    bed.plan(
        fault("delay", 0, message(new Effect.Fate.Delay(later), "n1", "n2", 1)),
        fault("copy", 0, message(new Effect.Fate.Duplicate(later), "n1", "n3", 1)),
        fault("unspent", 0, message(new Effect.Fate.Drop(), "n2", "n3", 2)));
    bed.at(10).send("n1", "n2", "a").send("n1", "n3", "b").send("n2", "n3", "c").drain();

    assertThat(faults.spans())
        .extracting(FaultSpan::spent)
        .containsExactly(17 * MILLI + 1, 17 * MILLI + 1, 100 * MILLI);
    assertThat(faults.spans()).allMatch(FaultSpan::hasActed);
  }

  @Test
  void addingPartitionsIsACommandForTheAdministrator() {
    record Admin(Testbed bed)
        implements Testbed.Passive, Administrator<Object>, AddPartitions.Executor {
      @Override
      public void carryOut(AddPartitions command, Consumer<OrderOutcome> done) {
        done.accept(
            command.to() > 3 ? new OrderOutcome.Done() : new OrderOutcome.Refused("it has 3"));
      }

      @Override
      public void carryOut(Order order, Consumer<OrderOutcome> done) {}

      @Override
      public void giveUp() {
        bed.note("gives up");
      }
    }
    bed.cluster().addAdministrator(bed.start("admin", context -> new Admin(bed)));
    Effect remove = new Effect.Order(new AdminRequest.Remove(), named("n1"));
    bed.plan(
        fault("running", 0, 10, remove),
        fault("queued", 1, 2, remove),
        fault("more", 2, new AddPartitions("t", 6)),
        fault("fewer", 3, new AddPartitions("t", 2)));

    assertThat(bed.log()).containsExactly("10ms gives up");
    assertThat(FailedAdminCommand.among(faults.spans()))
        .extracting(FailedAdminCommand::outcome, FailedAdminCommand::reason)
        .containsExactly(
            tuple("given up", Optional.empty()),
            tuple("given up", Optional.empty()),
            tuple("refused", Optional.of("it has 3")));
  }

  @Test
  void aRandomTargetIsNeverAServerThatIsDown() {
    bed.report("n1", new Stage.Led(1))
        .plan(
            fault("down", 0, crash("n2")),
            fault("any", 1, 1, new Effect.Pause(new Target.RandomNodes(3))));

    assertThat(bed.injected()).endsWith("any pause n1 n3 1..2");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> bed.plan(fault("f", 9, new Effect.Pause(new Target.RandomOf(1, "brokers")))))
        .withMessageContaining("brokers");
  }

  @Test
  void aFaultWaitsForALeaderOnlyOnceAndNoLongerThanItLasts() {
    bed.plan(
        fault("first", 10, 20, new Effect.Crash(new Target.Leader(), false)),
        fault("second", 10, 20, PAUSE_LEADER));
    bed.at(15).report("n1", new Stage.Led(1)).at(40).report("n2", new Stage.Led(2)).drain();

    assertThat(faults.spans())
        .extracting(FaultSpan::id, FaultSpan::from, FaultSpan::hasActed)
        .containsExactly(tuple("first", 15 * MILLI + 1, true), tuple("second", 30 * MILLI, false));
  }

  @Test
  void anEachRuleDrawsItsDelayAndItsDurationForEveryOccurrence() {
    DurationRange range = DurationRange.parse("1ms..2ms");
    FaultRule.Trigger seen =
        new FaultRule.EventOccurred(new FactTrigger("Seen"), Optional.empty(), range);
    bed.plan(
        new FaultRule(
            "r",
            new FaultRule.Each(seen, Share.ALL, Duration.ZERO, Duration.ZERO, Optional.empty()),
            Optional.of(range),
            PAUSE_REPORTER));
    IntStream.range(0, 10).forEach(i -> bed.at(10L * i).report("n1", new Stage.Seen("it")));

    assertThat(
            bed.drain().faults().spans().stream()
                .flatMap(span -> Stream.of(span.from() % (10 * MILLI), span.to() - span.from())))
        .hasSize(20)
        .doesNotHaveDuplicates()
        .allMatch(nanos -> nanos >= MILLI && nanos <= 2 * MILLI);
  }
}
