package dev.faultline.simulation;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.pause;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.GaugeSeries.Change;
import dev.faultline.node.Context;
import dev.faultline.trace.Level;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Numbers that nodes report are added up as the run goes. */
class GaugeAggregatorTest {
  private static final long MILLI = 1_000_000;

  private final Stage stage = new Stage();

  private record Queue(long value) implements Level {
    @Override
    public String level() {
      return "queue";
    }
  }

  private record Locks(long value) implements Level {
    @Override
    public String level() {
      return "locks";
    }
  }

  private record Out(long value) implements Level {
    @Override
    public String level() {
      return "out";
    }

    @Override
    public boolean isOpinion() {
      return true;
    }
  }

  private record Debts(long value) implements Level {
    @Override
    public String level() {
      return "debts";
    }

    @Override
    public boolean outlivesCrashes() {
      return true;
    }
  }

  private static void at(Context<?> context, long millis, Level level) {
    context.timer("report", () -> context.report(level)).restart(Duration.ofMillis(millis));
  }

  private static Change change(long millis, long value) {
    return new Change(millis * MILLI, value);
  }

  @Test
  void ofOpinionsTheGreatestCounts() {
    stage.opening((id, context) -> {
      at(context, 10, new Out(2));
      if (!id.name().equals("n1")) {
        at(context, 20, new Out(1));
      }
    });
    RunResult result = stage.play(new Runs().fault(fault("crash", 30, crash("n1")))).run();
    assertThat(result.levels())
        .containsExactly(new GaugeSeries("out", List.of(change(10, 2), change(30, 1))));
  }

  @Test
  @DisplayName("each level is the sum of what the nodes said last")
  void sums() {
    stage.opening((id, context) -> {
      if (id.name().equals("n1")) {
        at(context, 10, new Queue(3));
        at(context, 30, new Queue(1));
        at(context, 35, new Queue(1));
      }
      if (id.name().equals("n2")) {
        at(context, 20, new Queue(4));
        at(context, 40, new Locks(0));
      }
    });
    RunResult result = stage.play(new Runs().lasting(Duration.ofMillis(100))).run();

    assertThat(result.levels())
        .containsExactly(
            new GaugeSeries("queue", List.of(change(10, 3), change(20, 7), change(30, 5))),
            new GaugeSeries("locks", List.of(change(40, 0))));
  }

  @Test
  @DisplayName("what outlives crashes stays while its node is down, until the next life says else")
  void outlivesCrashes() {
    stage.opening((id, context) -> {
      if (id.name().equals("n1")) {
        at(context, 10, new Debts(3));
        at(context, 15, new Debts(1));
      }
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofMillis(100))
                    .fault(fault("crash", 20, 30, crash("n1"))))
            .run();

    assertThat(result.levels().getFirst().changes())
        .containsExactly(change(10, 3), change(15, 1), change(60, 3), change(65, 1));
  }

  @Test
  @DisplayName("a node that crashed has nothing until it reports again; a paused one keeps its own")
  void crashes() {
    stage.opening((id, context) -> {
      if (!id.name().equals("n3")) {
        at(context, 10, new Queue(2));
      }
    });
    RunResult result =
        stage
            .play(
                new Runs()
                    .lasting(Duration.ofMillis(100))
                    .fault(fault("crash", 20, 30, crash("n1")))
                    .fault(fault("pause", 40, 5, pause("n2"))))
            .run();

    assertThat(result.levels().getFirst().changes())
        .containsExactly(change(10, 2), change(10, 4), change(20, 2), change(60, 4));
  }

  private record Nameless(long value) implements Level {
    @Override
    public String level() {
      return null;
    }
  }

  @Test
  @DisplayName("a gauge without a name is the failure of the handler that reports it")
  void nameless() {
    stage.opening((id, context) -> at(context, 10, new Nameless(1)));
    RunResult result = stage.play(new Runs().lasting(Duration.ofMillis(100))).run();

    assertThat(result.violations().getFirst().message())
        .isEqualTo(
            "n1 threw java.lang.NullPointerException: the name of a gauge must not be null while handling"
                + " report");
  }

  @Test
  @DisplayName("what a handler reported before it threw counts for nothing: its node is down")
  void throwing() {
    stage.reacting((context, from, message) -> {
      context.report(new Queue(7));
      throw new IllegalStateException("for the test");
    });
    Simulation simulation =
        stage.play(new Runs().lasting(Duration.ofMillis(100)), Options.DEFAULT.keepGoing(true));
    stage.say("n1", "n2", "x");

    assertThat(simulation.run().levels()).isEmpty();
  }
}
