package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Violation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.values.DataSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A protocol that uses only stable types has the abilities of the built-in ones. */
class UserProtocolTest {
  private static final Protocols PROTOCOLS = Protocols.of(List.of(new Leases()));

  private static Scenario load(String... overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            "duration: 1s\nrecovery: false\nsystem: { protocol: leases }",
            "leases.yaml",
            List.of(overrides));
  }

  private static Leases.Config config(Scenario scenario) {
    return (Leases.Config) scenario.system().config();
  }

  private static List<Scenario> campaign(Scenario base) {
    Swarm swarm = new Swarm(PROTOCOLS);
    return LongStream.rangeClosed(1, 20).mapToObj(seed -> swarm.draw(base, seed)).toList();
  }

  @Test
  void campaignsUseTheSettingsThatTheConfigurationDraws() {
    List<Scenario> drawn = campaign(load());

    assertThat(drawn.stream().map(each -> config(each).lease()).distinct()).hasSizeGreaterThan(10);
    assertThat(drawn)
        .allSatisfy(scenario -> {
          Leases.Config config = config(scenario);
          assertThat(config.lease().toMillisPart()).isZero();
          assertThat(config.renewEvery())
              .isBetween(config.lease().dividedBy(10), config.lease().dividedBy(2));
          String text = new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());
          assertThat(new ScenarioLoader(PROTOCOLS).parse(text, "drawn.yaml", List.of()))
              .isEqualTo(scenario);
        });
  }

  @Test
  void aStatedValueReplacesTheDrawnOneAndARejectedDrawIsRepeated() {
    Duration stated = Duration.ofSeconds(40);

    assertThat(campaign(load("fuzz={ config: { renewEvery: 40s } }")))
        .extracting(UserProtocolTest::config)
        .allMatch(config -> config.renewEvery().equals(stated))
        .allMatch(config -> config.lease().compareTo(stated) > 0);
  }

  @Test
  void anInvariantSeesCrashesAndLostDisks() {
    assertThat(violationsOf("crash")).containsExactly("n2 crashed");
    assertThat(violationsOf("wipe")).contains("n2 lost its disk");
  }

  private static List<String> violationsOf(String fault) {
    Scenario scenario = load("faults=[{ at: 100ms, for: 100ms, " + fault + ": { target: n2 } }]");
    return new SeedRunner(PROTOCOLS)
        .run(scenario).result().violations().stream().map(Violation::message).toList();
  }

  @Test
  void aSingleValueStandsForTheShorthandKey() {
    assertThat(config(load("system.config.entry=2KiB")).entry())
        .isEqualTo(new Leases.Entry(new DataSize(2048), true));
  }

  @Test
  void aSectionIsReadFromAPropertiesFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("a.properties"), "session.ms=250\nlog.level=INFO");

    assertThat(config(load("system.config.server=" + file)).server().session())
        .isEqualTo(Duration.ofMillis(250));
  }

  @Test
  void anotherToolsKeyGetsTheAdvice() {
    assertThatThrownBy(() -> load("system.config.ttl=1s"))
        .hasMessageContaining("set lease instead");
  }
}
