package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.clog;
import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.latency;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.onFact;
import static dev.faultline.fixtures.Faults.oneWay;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.disk.BackgroundSync;
import dev.faultline.disk.Disk;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Faults that a scenario asks for and that never acted. */
class IdleFaultsTest {
  private final Stage stage = new Stage();

  private Simulation play(FaultAction... actions) {
    return stage.play(new Runs().lasting(Duration.ofMillis(200)).faults(List.of(actions)));
  }

  @Test
  @DisplayName("faults whose fact or disk point does not come, or not often enough, are named")
  void anchors() {
    Simulation simulation =
        play(
            onFact("acts", "Seen", 2, 0, crash("n1")),
            onFact("late", "Seen", 2, 500, crash("n2")),
            onFact("rare", "Seen", 3, 0, crash("n2")),
            onFact("never", "Led", 1, 0, new Effect.Crash(new Target.Leader(), false)));
    for (int i = 0; i < 2; i++) {
      stage
          .context("n3")
          .timer("see", () -> stage.context("n3").report(new Stage.Seen("it")))
          .restart(0);
      simulation.runFor(Duration.ofMillis(5));
    }
    assertThat(simulation.run().computeIdleFaults())
        .containsExactly(
            new IdleFault("late", "crash n2", "Seen came too late"),
            new IdleFault("rare", "crash n2", "Seen came twice, not 3 times"),
            new IdleFault("never", "crash leader", "Led never came"));
  }

  @Test
  @DisplayName("a fault of messages that nobody sends is named, one that met some is not")
  void messages() {
    Simulation simulation =
        play(
            fault("met", 10, message(new Effect.Fate.Drop(), "n1", "n2", 5)),
            fault("idle", 10, message(new Effect.Fate.Drop(), "n2", "n1", 1)));
    simulation.runUntil(Duration.ofMillis(20));
    stage.say("n1", "n2", "lost");
    assertThat(simulation.run().computeIdleFaults())
        .containsExactly(
            new IdleFault("idle", "drop messages n2 → n1", "no matching message was sent"));
    assertThat(stage.log()).isEmpty();
  }

  @Test
  @DisplayName("a cut, a clog and noise on links that nobody uses are named")
  void links() {
    Simulation simulation =
        play(
            fault("cut", 10, 20, oneWay("n1", "n2")),
            fault("idle cut", 10, 20, oneWay("n2", "n1")),
            fault("clog", 10, 20, clog("n1", "n3")),
            fault("idle clog", 40, 20, clog("n1", "n2")),
            fault("noise", 10, 20, latency(3)),
            fault("idle noise", 40, 20, latency(3)));
    simulation.runUntil(Duration.ofMillis(15));
    stage.say("n1", "n2", "lost");
    stage.say("n1", "n3", "held");
    assertThat(simulation.run().computeIdleFaults())
        .containsExactly(
            new IdleFault("idle cut", "partition cut n2 → n1", "it hit no message"),
            new IdleFault("idle clog", "clog n1 → n2", "it hit no message"),
            new IdleFault("idle noise", "network all → all", "it hit no message"));
  }

  @Test
  @DisplayName("faults of disks that had nothing to do that they disturb are named")
  void disks() {
    Simulation simulation =
        play(
            fault("slow", 10, 4, new Effect.SlowDisk(named("n1"), 20)),
            fault("idle slow", 15, 5, new Effect.SlowDisk(named("n1"), 20)),
            fault("idle failing", 15, 5, new Effect.FailSyncs(named("n1"))),
            fault("idle full", 15, 5, new Effect.FullDisk(named("n1"))),
            fault("failing", 20, 5, new Effect.FailSyncs(named("n1"))),
            fault("full", 30, 10, new Effect.FullDisk(named("n1"))),
            fault("rot", 60, new Effect.CorruptDisk(named("n1"), Share.ALL)),
            fault("idle rot", 60, new Effect.CorruptDisk(named("n2"), Share.ALL)));
    writeAt(simulation, 12); // half a millisecond, but the disk is slow: until 22
    writeAt(simulation, 35);
    writeAt(simulation, 50);
    assertThat(simulation.run().computeIdleFaults())
        .extracting(IdleFault::id, IdleFault::why)
        .containsExactly(
            tuple("idle slow", "no disk sync began during the fault"),
            tuple("idle failing", "no disk sync ended during the fault"),
            tuple("idle full", "nothing was written"),
            tuple(
                "rot",
                "no damaged record was read; add a later crash with 'for', so that the node restarts and reads its disk"),
            tuple("idle rot", "nothing was damaged"));
  }

  @Test
  void corruptionActsOnceADamagedRecordIsRead() {
    Simulation simulation = play(fault("rot", 60, new Effect.CorruptDisk(named("n1"), Share.ALL)));
    writeAt(simulation, 50);
    simulation.runUntil(Duration.ofMillis(100));
    stage.context("n1").disk().journal("log").read(0);
    assertThat(simulation.run().computeIdleFaults()).isEmpty();
  }

  @Test
  void aCrashActsUnlessAnotherKeepsItsTargetDownAllTheTime() {
    Simulation simulation =
        play(
            fault("idle node", 10, 50, crash("n1")),
            fault("within", 20, 10, crash("n1")),
            fault("outlasts", 40, 50, crash("n1")));
    assertThat(simulation.run().computeIdleFaults())
        .extracting(IdleFault::id)
        .containsExactly("within");
  }

  @Test
  void aSlowdownActsOnlyIfItsOwnPartDelaysSomething() {
    Simulation simulation =
        play(
            fault("factor", 10, 20, new Effect.Slow(named("n2"), 10, Duration.ZERO)),
            fault("by", 10, 20, new Effect.Slow(named("n2"), 1, Duration.ofMillis(1))));
    simulation.runUntil(Duration.ofMillis(15));
    stage.say("n1", "n2", "late");
    RunResult result = simulation.run();
    assertThat(result.computeIdleFaults()).extracting(IdleFault::id).containsExactly("factor");
    assertThat(result.computeIdleFaults().getFirst().why()).contains("by: ", "system.serviceTime");
    assertThat(result.faults()).as("gates still see both").allMatch(it -> it.skipped().isEmpty());
  }

  @Test
  void aSlowdownActsIfItsBackgroundSyncIsAwaitedAfterItsEnd() {
    Simulation simulation =
        play(
            fault("awaited", 10, 4, new Effect.Slow(named("n1"), 20, Duration.ZERO)),
            fault("unnoticed", 10, 4, new Effect.Slow(named("n2"), 20, Duration.ZERO)));
    simulation.runUntil(Duration.ofMillis(12));
    for (String node : List.of("n1", "n2")) {
      Disk disk = stage.context(node).disk();
      disk.journal("log").append("line");
      disk.sync(new BackgroundSync("flush: always", () -> {})); // slowed until 22
    }
    writeAt(simulation, 16);
    assertThat(simulation.run().computeIdleFaults())
        .extracting(IdleFault::id)
        .containsExactly("unnoticed");
  }

  private void writeAt(Simulation simulation, long millis) {
    simulation.runUntil(Duration.ofMillis(millis));
    Disk disk = stage.context("n1").disk();
    disk.journal("log").append("line");
    disk.sync(() -> {}, () -> {});
  }

  @Test
  @DisplayName("a fault without a leader to hit, and one after the end, are named")
  void noTarget() {
    Simulation simulation =
        play(
            fault("leaderless", 10, 20, new Effect.Crash(new Target.Leader(), false)),
            fault("after the end", 300, 20, crash("n1")));
    assertThat(simulation.run().computeIdleFaults())
        .containsExactly(
            new IdleFault("leaderless", "crash leader", "there was no leader"),
            new IdleFault("after the end", "crash n1", "the fault phase ends before 300ms"));
  }

  @Test
  @DisplayName("a rule is named when none of its actions did anything")
  void rules() {
    FaultRule.Schedule often =
        new FaultRule.Every(Duration.ofMillis(50), Duration.ofMillis(10), Optional.empty());
    FaultRule.Schedule late =
        new FaultRule.Every(Duration.ofMillis(50), Duration.ofMillis(500), Optional.empty());
    Effect leader = new Effect.Crash(new Target.Leader(), false);
    Runs runs =
        new Runs()
            .lasting(Duration.ofMillis(200))
            .rule(new FaultRule("a", often, Optional.empty(), crash("n1")))
            .rule(new FaultRule("b", often, Optional.empty(), leader))
            .rule(new FaultRule("c", late, Optional.empty(), crash("n1")));
    assertThat(stage.play(runs).run().computeIdleFaults())
        .containsExactly(
            new IdleFault("b", "crash leader", "there was no leader"),
            new IdleFault("c", "crash n1", "its trigger never fired"));
  }

  @Test
  @DisplayName("a run that was cut short cannot tell")
  void cutShort() {
    Simulation simulation = play(fault("later", 100, crash("n1")));
    simulation.runUntil(Duration.ofMillis(50));
    assertThat(simulation.finish().computeIdleFaults()).isEmpty();
  }
}
