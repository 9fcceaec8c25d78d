package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.policy;
import static dev.faultline.protocols.balancer.scenarios.Runs.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.balancer.policy.Policy;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.balancer.policy.PolicySettings;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way from a source file over a jar to {@code --classpath} is typed by DocumentationTest. */
public class OwnPolicyTest {
  @TempDir private Path folder;

  public static class Last implements PolicyProvider {
    @Override
    public String word() {
      return "own";
    }

    @Override
    public Policy create(PolicySettings settings) {
      return pick -> pick.hosts().getLast();
    }
  }

  public static final class Unfair extends Last {
    @Override
    public int turnsPerCycle(int weight) {
      return weight;
    }
  }

  public static final class Namesake extends Last {
    @Override
    public String word() {
      return "p2c";
    }
  }

  public static final class Undecided extends Last {
    @Override
    public Policy create(PolicySettings settings) {
      return pick -> null;
    }
  }

  public static final class OutOfRange extends Last {
    @Override
    public Policy create(PolicySettings settings) {
      return pick -> pick.hosts().get(pick.hosts().size());
    }
  }

  private URLClassLoader loaderOf(String provider) throws IOException {
    Path services = Files.createDirectories(folder.resolve("META-INF/services"));
    Files.writeString(
        services.resolve(PolicyProvider.class.getName()), getClass().getName() + "$" + provider);
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }

  private RunResult runWith(String provider) throws IOException {
    try (URLClassLoader loader = loaderOf(provider)) {
      return run(Protocols.visibleTo(loader), "calm", policy("own"), "workload.rate=5/s");
    }
  }

  @Test
  void isFoundByALoaderThatTheProtocolDoesNotSee() throws IOException {
    assertThat(runWith("Last").readings().servers())
        .filteredOn(server -> server.requests().served() > 0)
        .extracting(ServerLoad::name)
        .containsExactly("s5");
  }

  @ParameterizedTest
  @CsvSource({
    "Undecided, the policy own picked null",
    "OutOfRange, IndexOutOfBoundsException",
    "Unfair, b1 sent s5 more than its share of 1 of the 5 requests in a round-robin cycle"
  })
  void itsMistakeIsAViolation(String provider, String message) throws IOException {
    assertThat(runWith(provider).violations().getFirst().message()).contains("b1", message);
  }

  @ParameterizedTest
  @CsvSource({"Namesake, but that name is already taken", "Missing, not found"})
  void oneThatCannotBeUsedIsRefusedBeforeAnyProtocolIsNamed(String provider, String why)
      throws IOException {
    try (URLClassLoader loader = loaderOf(provider)) {
      assertThatThrownBy(() -> Protocols.visibleTo(loader))
          .isInstanceOf(ScenarioException.class)
          .hasMessageContainingAll("what the class path adds to balancer", provider, why);
    }
  }
}
