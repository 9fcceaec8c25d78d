package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A configuration that includes the kit's {@link SharedSettings} between keys of its own. */
class InlineSettingsTest {
  private static final Protocols PROTOCOLS = Protocols.of(List.of(new Batching()));

  record Config(int batch, @Inline SharedSettings shared, boolean eager) {}

  private static Scenario parse(String config) {
    String text =
        "duration: 1s\nsystem:\n  protocol: batching\n  config: " + config + "\n  nodes: 2";
    return new ScenarioLoader(PROTOCOLS).parse(text, "inline", List.of());
  }

  @Test
  void keysAreReadAtTheOuterLevelAndDefaultOneByOne() {
    assertThat(parse("{ compactEvery: 7, eager: true }").system().config())
        .isEqualTo(new Config(4, new SharedSettings(Duration.ofMillis(100), 7), true));
  }

  @Test
  void keysAreWrittenAtTheOuterLevel() {
    Scenario scenario = parse("{ clientRetry: 30ms }");
    String printed = new ScenarioWriter(PROTOCOLS).printBriefly(scenario);

    assertThat(printed).contains("clientRetry: 30ms").doesNotContain("shared");
    assertThat(new ScenarioLoader(PROTOCOLS).parse(printed, "inline", List.of()))
        .isEqualTo(scenario);
  }

  @Test
  void anInvalidValueIsReportedAtItsKey() {
    assertThatThrownBy(() -> parse("{ batch: 2, clientRetry: 0ms }"))
        .hasMessageContaining("inline:4:36")
        .hasMessageContaining("at least 1ms");
  }

  @Test
  void theKeysAreListedWithTheirHelpTexts() {
    List<Glossary.Setting> settings = Glossary.configuration(new Batching());

    assertThat(settings)
        .extracting(Glossary.Setting::name)
        .containsExactly("batch", "clientRetry", "compactEvery", "eager");
    assertThat(settings.get(2).about()).contains("between two snapshots");
  }

  /** Campaigns and the shrinker change settings this way. */
  @Test
  void oneKeyCanBeReplacedAndIsValidated() {
    RecordShape shape = RecordShape.of(Config.class);
    Config usual = new Batching().defaults();
    SharedSettings slower =
        new SharedSettings(Duration.ofSeconds(1), SharedSettings.DEFAULT.compactEvery());

    assertThat(shape.with(usual, 1, Duration.ofSeconds(1))).contains(new Config(4, slower, false));
    assertThat(shape.with(usual, 1, Duration.ZERO)).isEmpty();
  }

  @Test
  void aKeyThatOccursTwiceIsRejected() {
    ScenarioLoader loader = new ScenarioLoader(Protocols.of(List.of(new Colliding())));

    assertThatThrownBy(() -> loader.parse("system: { protocol: colliding }", "inline", List.of()))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("colliding cannot be used")
        .hasMessageEndingWith("has the key clientRetry twice, counting its @Inline records");
    assertThatThrownBy(() ->
            Glossary.configuration(Protocols.of(List.of(new Colliding())).guarded("colliding")))
        .isInstanceOf(ScenarioException.class);
  }

  @Test
  void theNumberOfServersIsWrittenIfTheProtocolRejectsTheDefault() {
    Scenario scenario = parse("{}");
    String printed = new ScenarioWriter(PROTOCOLS).printBriefly(scenario);

    assertThat(printed).contains("nodes: 2");
  }

  @Test
  void onlyARecordCanBeInlined() {
    record Wrong(@Inline Duration retry) {}

    assertThatIllegalArgumentException()
        .isThrownBy(() -> RecordShape.of(Wrong.class))
        .withMessageEndingWith(
            "Wrong.retry: an @Inline component must be a record of another type");
  }

  private record Cluster(DeploymentSpec<String> spec) implements DeclaredDeployment<String> {}

  record Twice(Duration clientRetry, @Inline SharedSettings shared) {}

  private static final class Colliding extends DeclaredProtocol<Twice> {
    Colliding() {
      super(ProtocolSpec.named("colliding", "Declares a key twice."));
    }

    @Override
    public Twice defaults() {
      return new Twice(Duration.ofSeconds(1), SharedSettings.DEFAULT);
    }

    @Override
    public Deployment<?> deploy(Twice config, List<NodeId> nodes, Optional<String> flaw) {
      throw new AssertionError("an unusable protocol is not deployed");
    }
  }

  private static final class Batching extends DeclaredProtocol<Config> {
    Batching() {
      super(ProtocolSpec.named("batching", "Does nothing."));
    }

    @Override
    public Config defaults() {
      return new Config(4, SharedSettings.DEFAULT, false);
    }

    @Override
    public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
      if (nodes.size() != 2) {
        throw new IllegalArgumentException("batching needs two servers");
      }
      return new Cluster(
          new DeploymentSpec<String>(name()).role("servers", nodes, 0, context -> null));
    }
  }
}
