package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Violation;
import dev.faultline.network.Domain.Extent;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protocol that uses only stable types has the abilities of the built-in ones. */
@Tag("system")
class UserProtocolTest {
  private static final Protocols PROTOCOLS =
      Protocols.of(List.of(new Leases(), new FaultyProtocol(), new VariedProtocol()));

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
    return LongStream.rangeClosed(1, 60).mapToObj(seed -> swarm.draw(base, seed)).toList();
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

  record Faulty(@About("What its draw does.") String draws) implements RandomizableConfig {
    @Override
    public Record draw(List<NodeId> servers, SeededRandom random) {
      return switch (draws) {
        case "exception" -> throw new IllegalStateException("broken");
        case "error" -> throw new NoClassDefFoundError("Absent");
        case "nothing" -> null;
        case "other" -> new Leases.Acquired();
        case "conflict" -> new Faulty("rejected");
        case "misfit" -> new Faulty("undeployable");
        default -> this;
      };
    }

    @Override
    public List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
      return draws.equals("noServers") ? List.of() : servers;
    }

    @Override
    public List<String> regions() {
      return draws.equals("sameRegion") ? List.of("eu", "eu") : List.of();
    }

    @Override
    public Duration timeScale() {
      return Duration.ofSeconds(1);
    }

    @Override
    public Duration maxServiceTime() {
      return Duration.ofMillis(draws.equals("negative") ? -1 : 0);
    }
  }

  private static final class FaultyProtocol extends DeclaredProtocol<Faulty> {
    FaultyProtocol() {
      super(ProtocolSpec.named("faulty", "Cannot draw its settings."));
    }

    @Override
    public Faulty defaults() {
      return new Faulty("conflict");
    }

    @Override
    public void check(Faulty config) {
      if (config.draws().equals("rejected")) {
        throw new IllegalArgumentException("draws must not be rejected");
      }
    }

    @Override
    public Deployment<?> deploy(Faulty config, List<NodeId> nodes, Optional<String> flaw) {
      if (config.draws().equals("undeployable")) {
        throw new IllegalArgumentException("draws cannot be deployed");
      }
      Leases leases = new Leases();
      return leases.deploy(leases.defaults(), nodes, flaw);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exception | draw() threw java.lang.IllegalStateException: broken
          error     | draw() threw java.lang.NoClassDefFoundError: Absent
          nothing   | draw() returned null
          other     | draw() must return its own class
          negative  | maxServiceTime() must not return a negative time
          noServers | drawServers() must return all the given servers
          conflict  | draw() must return settings that the protocol accepts, but draws must not be rejected
          misfit    | draw() must return settings that the protocol accepts, but draws cannot be deployed
          """)
  void aDrawThatViolatesItsContractStopsTheCampaign(String draws, String problem) {
    Scenario base = load("system={ protocol: faulty, config: { draws: " + draws + " } }");

    assertThatThrownBy(() -> campaign(base))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("Faulty." + problem);
  }

  @Test
  void aRegionThatTheSettingsNameTwiceIsDeclaredOnce() {
    assertThat(campaign(load("system={ protocol: faulty, config: { draws: sameRegion } }")))
        .allSatisfy(scenario ->
            assertThat(scenario.network().geography().domains().of(Extent.REGION)).hasSize(1));
  }

  record Policy(@About("What its variants are.") String offers) implements Varied {
    @Override
    public List<Policy> variants(List<NodeId> servers) {
      return switch (offers) {
        case "exception" -> throw new IllegalStateException("broken");
        case "nothing" -> null;
        case "gap" -> Arrays.asList(this, null);
        default -> List.of();
      };
    }
  }

  record WithPolicy(@About("A setting with variants.") Policy policy) {}

  private static final class VariedProtocol extends DeclaredProtocol<WithPolicy> {
    VariedProtocol() {
      super(ProtocolSpec.named("varied", "Has a setting that lists its variants."));
    }

    @Override
    public WithPolicy defaults() {
      return new WithPolicy(new Policy("none"));
    }

    @Override
    public Deployment<?> deploy(WithPolicy config, List<NodeId> nodes, Optional<String> flaw) {
      Leases leases = new Leases();
      return leases.deploy(leases.defaults(), nodes, flaw);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exception | threw java.lang.IllegalStateException: broken
          nothing   | returned null
          gap       | returned a list that contains null
          """)
  void variantsThatViolateTheirContractStopTheCampaign(String offers, String problem) {
    Scenario base =
        load("system={ protocol: varied, config: { policy: { offers: " + offers + " } } }");

    assertThatThrownBy(() -> campaign(base))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("Policy.variants() " + problem);
  }

  @Test
  void aSettingWithoutVariantsKeepsItsValue() {
    assertThat(campaign(load("system={ protocol: varied }")))
        .extracting(scenario -> scenario.system().config())
        .containsOnly(new WithPolicy(new Policy("none")));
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
