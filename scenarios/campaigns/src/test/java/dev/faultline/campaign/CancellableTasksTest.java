package dev.faultline.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.execution.Progress;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CancellableTasksTest {
  private final CancellableTasks pieces =
      new CancellableTasks(() -> false, 1, Duration.ofMillis(200), CancellableTasks.SHORT_GRACE);

  @Test
  void theFirstThatGoesWrongEndsAll() {
    Function<SimulationStartListener, String> wrong =
        listener -> {
          throw new ArithmeticException("one");
        };
    List<Double> progress = new ArrayList<>();

    assertThatThrownBy(() -> pieces.all(List.of(wrong, listener -> "two"), progress::add))
        .hasMessage("one");
    assertThat(progress).as("nobody waited for the others").isEmpty();
  }

  @Test
  void nothingBeginsBesideThoseThatNeverEnd() {
    AtomicBoolean over = new AtomicBoolean();
    Scenario scenario =
        new ScenarioLoader(Protocols.installed())
            .parse("system: { protocol: raft }", "raft", List.of());
    Function<SimulationStartListener, String> endless =
        listener -> {
          listener.onProgress(scenario, Optional.empty());
          while (!over.get()) {
            Thread.onSpinWait();
          }
          return "one";
        };

    List<WatchdogFuture.End<String>> ends =
        pieces.ends(List.of(endless, listener -> "two", listener -> "three"), Progress.NONE);
    over.set(true);

    assertThat(ends.getFirst()).isInstanceOf(WatchdogFuture.End.Stuck.class);
    assertThat(ends.subList(1, 3)).hasOnlyElementsOfType(WatchdogFuture.End.Skipped.class);
  }
}
