package dev.faultline.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing of a real server outlives the command, even if a backend never ends its statement. */
@Tag("system")
class RealServerLifetimeTest extends RunningCommandFixture {
  private static final String SCENARIO =
      """
      duration: 1s
      system:
        protocol: program
        nodes: 1
        config: { roles: { database: { nodes: [n1], postgres: { scripts: [endless.sql] } } } }
      """;

  private Path cluster;

  @Test
  void afterAKill() throws Exception {
    startUntilABackendLoops();
    command.destroyForcibly();

    awaitTheEndOfAllDescendants();
    assertThat(cluster).doesNotExist();
  }

  @Test
  @Tag("nightly")
  void aStuckBackendIsAFailureOfTheSimulator() throws Exception {
    startUntilABackendLoops();

    assertThat(exitCode()).as(output()).isEqualTo(70);
    assertThat(output().replaceAll("\\s+", " "))
        .contains("PostgreSQL on n1", "has not finished its turn within 30 s");
    awaitTheEndOfAllDescendants();
  }

  private void startUntilABackendLoops() throws Exception {
    Installation here = Installation.in(folder.resolve("here"));
    Files.writeString(here.home().resolve("endless.sql"), "do $$ begin loop end loop; end $$");
    Files.writeString(here.home().resolve("endless.yaml"), SCENARIO);
    command =
        here.start(
            List.of("./faultline", "run", "endless.yaml", "--no-files"), folder.resolve("output"));

    await(() -> {
      descendants = command.descendants().toList();
      return busyBackend().isPresent() || !command.isAlive();
    });
    assertThat(busyBackend()).as(output()).isPresent();
    cluster = Path.of("/proc/" + busyBackend().orElseThrow().pid() + "/cwd").toRealPath();
  }

  private Optional<ProcessHandle> busyBackend() {
    return descendants.stream()
        .filter(process -> process.parent().filter(RealServerLifetimeTest::isPostgres).isPresent())
        .filter(process -> process.info().totalCpuDuration().orElse(Duration.ZERO).toSeconds() >= 1)
        .findFirst();
  }

  private static boolean isPostgres(ProcessHandle process) {
    return process.info().command().orElse("").endsWith("/postgres");
  }
}
