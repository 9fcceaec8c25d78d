package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.Defaults;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.Varied;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nested sections of a configuration, from the text to the shrinker. */
class SectionsTest {
  record Pause(int millis, int growth) {
    @Defaults static final Pause DEFAULT = new Pause(5, 2);

    Pause {
      Require.between("millis", millis, 1, 9);
    }
  }

  record Retry(int times, Optional<Pause> pause) implements Varied {
    @Defaults static final Retry DEFAULT = new Retry(3, Optional.empty());

    @Override
    public List<Retry> variants(List<NodeId> servers) {
      return List.of(this, new Retry(1, Optional.of(Pause.DEFAULT)));
    }
  }

  record Config(Optional<Retry> retry, Optional<Pause> rest) {}

  private static final class Nested implements Protocol<Config> {
    private final RaftProtocol raft = new RaftProtocol();

    @Override
    public String name() {
      return "nested";
    }

    @Override
    public String about() {
      return "Ignores its settings.";
    }

    @Override
    public Config defaults() {
      return new Config(Optional.empty(), Optional.of(new Pause(7, 1)));
    }

    @Override
    public List<String> services() {
      return raft.services();
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      return raft.deploy(raft.defaults(), nodes, flaw);
    }
  }

  private final Protocols protocols = Protocols.of(List.of(new Nested()));

  private Scenario scenario(String config, String... overrides) {
    return new ScenarioLoader(protocols)
        .parse(
            "system:\n  protocol: nested\n  config: { " + config + " }\nworkload: { clients: 1 }",
            "test",
            List.of(overrides));
  }

  private Config config(String config, String... overrides) {
    return (Config) scenario(config, overrides).system().config();
  }

  @Test
  void trueIsTheDefaultsAndFalseIsAbsent() {
    assertThat(config("retry: true, rest: false"))
        .isEqualTo(new Config(Optional.of(Retry.DEFAULT), Optional.empty()));
    assertThat(config("retry: false, rest: true")).isEqualTo(new Nested().defaults());
    assertThat(config("rest: { growth: 4 }").rest()).contains(new Pause(7, 4));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "retry: true", "retry: false", "retry: { pause: true }"})
  void settingAKeyMakesItsSectionsAndRemovingOneDoesNot(String written) {
    assertThat(config(written, "system.config.retry.pause.millis=1").retry())
        .contains(new Retry(3, Optional.of(new Pause(1, 2))));
    assertThat(config(written, "system.config.retry.pause.millis=null")).isEqualTo(config(written));
  }

  @Test
  void oneOptionDoesNotSwitchOnWhatAnotherSwitchedOff() {
    assertThatThrownBy(() -> config("", "system.config.retry=false", "system.config.retry.times=1"))
        .hasMessageContaining("system.config.retry is 'false', because an earlier option");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retry: { pause: { millis: 0 } } | 3:39: system.config.retry.pause.millis: expected 1 to 9, got 0
          retry: { pause: { milis: 1 } }  | 3:31: system.config.retry.pause.milis: unknown key
          retry: 3                        | 3:20: system.config.retry: expected true, false or { times, pause }
          """)
  void errorsPointAtTheNestedKey(String written, String error) {
    assertThatThrownBy(() -> config(written)).hasMessageStartingWith("test:" + error);
  }

  @Test
  void anUpgradeChangesOnlyWhatItNames() {
    Scenario scenario =
        scenario(
            "retry: { times: 8, pause: { millis: 1 } }", "system.upgrade.retry.pause.growth=9");
    assertThat(scenario.system().upgrade())
        .contains(config("retry: { times: 8, pause: { millis: 1, growth: 9 } }"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "retry: true",
        "rest: false",
        "retry: { pause: { growth: 1 } }",
        "rest: { millis: 5 }"
      })
  void whatIsPrintedReadsBackAndTheBriefFormAddsNothing(String written) {
    Scenario scenario =
        scenario(
            written, "system.upgrade.retry=false", "fuzz.config.retry={ oneOf: [false, true] }");
    ScenarioWriter writer = new ScenarioWriter(protocols);
    assertThat(List.of(writer.print(scenario, Optional.empty()), writer.printBriefly(scenario)))
        .map(text -> new ScenarioLoader(protocols).parse(text, "test", List.of()))
        .containsOnly(scenario);
    assertThat(writer.printBriefly(scenario(written))).contains(written);
  }

  @Test
  void theGlossaryHasNestedKeysWithTheirDefaults() {
    assertThat(Glossary.settings(new Nested()))
        .containsKeys(
            "retry (false)", "retry.times (3)", "retry.pause.millis (5)", "rest.millis (7)");
  }

  private Set<Optional<Retry>> drawn(Scenario base) {
    return LongStream.range(0, 30)
        .mapToObj(
            seed -> ((Config) new Swarm(protocols).draw(base, seed).system().config()).retry())
        .collect(Collectors.toSet());
  }

  @Tag("system")
  @Test
  void campaignsDrawOnlyWhatTheScenarioLeavesOpen() {
    assertThat(drawn(scenario(""))).hasSize(3).contains(Optional.empty());
    assertThat(drawn(scenario("retry: true"))).isEqualTo(Set.of(Optional.of(Retry.DEFAULT)));
    assertThat(drawn(scenario("", "fuzz.config.retry=false"))).isEqualTo(Set.of(Optional.empty()));
  }

  @Test
  void shrinkingTriesWithoutEachSectionAndEachKey() {
    Scenario full = scenario("retry: { times: 8, pause: { millis: 1 } }");
    List<Config> simpler =
        Stream.of(
                "",
                "retry: { times: 8 }",
                "retry: { pause: { millis: 1 } }",
                "retry: { times: 8, pause: true }")
            .map(this::config)
            .toList();
    assertThat(new SettingsShrinker(scenario("")).simpler(full))
        .map(each -> each.system().config())
        .containsAll(simpler);
    assertThat(simpler)
        .map(each -> SettingsShrinker.differences(each, config("")))
        .containsExactly(0L, 2L, 3L, 3L);
  }
}
