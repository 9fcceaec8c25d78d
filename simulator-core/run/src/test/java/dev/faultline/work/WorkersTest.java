package dev.faultline.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.fault.Effect;
import dev.faultline.fixtures.Faults;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.Capacity;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Jobs of 100 ms each, which somebody awaits for 150 ms. */
class WorkersTest {
  private static final long MS = 1_000_000;

  private final Stage stage = new Stage();
  private final Runs runs = new Runs().nodes(1).lasting(Duration.ofSeconds(1));
  private Workers<String> workers;

  private final Jobs<String> noting =
      new Jobs<>() {
        @Override
        public long begin(String job) {
          return 100 * MS;
        }

        @Override
        public void done(String job) {
          stage.note(job);
        }

        @Override
        public void shed(String job, Shed why) {
          stage.note(job + " " + why);
        }
      };

  private Simulation submit(int count, int queue, QueuePolicy policy, String... jobs) {
    WorkerSettings settings = new WorkerSettings(count, new Capacity(queue), policy);
    Simulation run =
        stage.opening((id, context) -> workers = context.workers(settings, noting)).play(runs);
    Stream.of(jobs).forEach(job -> workers.submit(job, 150 * MS));
    return run;
  }

  @Test
  void soManyJobsAreWorkedOnAtOnce() {
    submit(2, 9, QueuePolicy.REJECT, "a", "b", "c").run();
    assertThat(stage.log()).containsExactly("100ms a", "100ms b", "200ms c");
  }

  @Test
  void aFullQueueRejectsTheNewcomerAndWorksInVain() {
    submit(1, 2, QueuePolicy.REJECT, "a", "b", "c", "d").run();
    assertThat(stage.log()).containsExactly("0s d FULL", "100ms a", "200ms b", "300ms c");
  }

  @Test
  void whatHasExpiredIsDroppedWhenItsTurnComes() {
    submit(1, 2, QueuePolicy.DROP_EXPIRED, "a", "b", "c").run();
    assertThat(stage.log()).containsExactly("100ms a", "200ms c EXPIRED", "200ms b");
  }

  @Test
  void whatHasExpiredMakesRoom() {
    Simulation run = submit(1, 1, QueuePolicy.DROP_EXPIRED, "a");
    workers.submit("hasty", 10 * MS);
    run.runFor(Duration.ofMillis(20));
    workers.submit("b", 150 * MS);
    run.run();
    assertThat(stage.log()).containsExactly("20ms hasty EXPIRED", "100ms a", "200ms b");
  }

  @Test
  void theLastInIsFirstOutAndTheOldestMakesRoom() {
    submit(1, 2, QueuePolicy.LIFO, "a", "b", "c", "d").run();
    assertThat(stage.log()).containsExactly("0s b FULL", "100ms a", "200ms d", "300ms c");
  }

  @Test
  void workThatIsUnderWayIsSlowForAsLongAsItsMachine() {
    runs.fault(
        Faults.fault("slow", 50, 200, new Effect.Slow(Faults.named("n1"), 20, Duration.ZERO)));
    submit(1, 9, QueuePolicy.REJECT, "a", "b").run();
    // 50 ms before, 10 ms of work in the 200 ms of the fault, 40 ms after.
    assertThat(stage.log()).containsExactly("290ms a", "390ms b");
  }

  @Test
  void theTimeInWhichAMachineIsDownIsMeasured() {
    runs.fault(Faults.fault("crash", 15, 15, Faults.crash("n1")));
    ServerLoad load = submit(1, 9, QueuePolicy.REJECT).run().readings().servers().getFirst();

    assertThat(load.overTime()).extracting(ServerLoad.Slice::up).startsWith(1.0, 0.5, 0.0, 1.0);
  }

  @Test
  void workStandsStillInAPause() {
    runs.fault(Faults.fault("pause", 30, 500, Faults.pause("n1")));
    submit(1, 9, QueuePolicy.REJECT, "a").run();
    assertThat(stage.log()).containsExactly("600ms a");
  }

  @Test
  void aCrashLosesWhatIsThere() {
    runs.fault(Faults.fault("crash", 150, 10, Faults.crash("n1")));
    Simulation run = submit(1, 9, QueuePolicy.REJECT, "a", "b", "c");
    Workers<String> earlier = workers;
    ServerLoad load = run.run().readings().servers().getFirst();
    assertThat(stage.log()).containsExactly("100ms a");
    assertThat(load.requests().lost()).isEqualTo(2);
    assertThat(load.utilisation()).isEqualTo(0.15);
    assertThat(workers.busyNanos()).isZero();
    assertThatThrownBy(() -> earlier.submit("late", MS))
        .hasMessageContaining("an earlier incarnation");
  }

  @Test
  void loadIsAddedUpOverTime() {
    ServerLoad load =
        submit(2, 1, QueuePolicy.REJECT, "a", "b", "c", "d").run().readings().servers().getFirst();
    assertThat(load.requests()).isEqualTo(new ServerLoad.Requests(4, 3, 1, 0, 3, 1, 100 * MS, 0));
    assertThat(load.utilisation()).isEqualTo(0.15);
    assertThat(load.meanQueue()).isEqualTo(0.1);
    assertThat(load.atLeast()).containsExactly(1.0, 0.2, 0.1, 0.1);
    assertThat(load.overTime()).hasSize(100).startsWith(new ServerLoad.Slice(4, 1, 1, 1));
    assertThat(load.overTime().get(10)).isEqualTo(new ServerLoad.Slice(0, 0.5, 0, 1));
    assertThat(workers.busyNanos()).isEqualTo(300 * MS);
  }

  @Test
  void aGroupIsItsAverageServerWithTheRequestsOfAll() {
    runs.nodes(3);
    stage.grouping("back", 0, "n2", "n3");
    ServerLoad group =
        submit(1, 9, QueuePolicy.REJECT, "a", "b").run().readings().groups().getFirst();
    assertThat(group.name()).isEqualTo("back");
    assertThat(group.requests().served()).isEqualTo(2);
    assertThat(group.utilisation()).isEqualTo(0.1);
    assertThat(group.longestQueue()).isEqualTo(1);
  }
}
