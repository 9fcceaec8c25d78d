package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.system.PaxosProtocol;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ProtocolSwitchOverrides;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioSchema;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.RecordCodec;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.YamlReader;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A renamed key is read under either name, and shown under the current one. */
class RenamedKeysTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final Schema SCHEMA =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
          .getSchema(ScenarioSchema.generate(PROTOCOLS), InputFormat.JSON);

  private record Own(int patience, int timeout) {}

  private static Scenario read(String text, String... overrides) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "test", List.of(overrides));
  }

  private static String system(String protocol, String config) {
    return "system: { protocol: " + protocol + ", config: { " + config + " } }\n";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "patience | timeout | system: { protocol: paxos, config: { KEY: 70ms } }",
        "patience | timeout | system: { protocol: consensus, config: { KEY: 70ms } }",
        "patience | timeout | system: { protocol: two-phase-commit, upgrade: { KEY: 70ms } }",
        "patience | timeout | system: { protocol: three-phase-commit, config: { KEY: 70ms } }",
        "patience | timeout | system: { protocol: try-confirm-cancel, config: { KEY: 70ms } }",
        "patience | timeout | system: { protocol: saga }, fuzz: { config: { KEY: 70ms } }",
        "groupPatience | groupTimeout | system: { protocol: consensus, config: { KEY: 7ms } }",
        "silence | failureTimeout | system: { protocol: primary-backup, config: { KEY: 2s } }",
        "silence | failureTimeout | system: { protocol: three-phase-commit, config: { KEY: 2s } }",
        "opening | initialBalance | system: { protocol: saga-by-events, config: { KEY: 7 } }",
        "sticks | undoFails | system: { protocol: saga, config: { steps: [{ do: a, undo: b, at: orders, KEY: 5% }, { do: c, at: stock }] } }",
        "level | gauge | system: { protocol: raft }, checks: [{ KEY: { queue: { most: '< 2' } } }]",
        "chance | randomness | system: { protocol: raft }, KEY: {}"
      })
  void bothNamesMeanTheSameAndTheCurrentOneIsWritten(String former, String current, String keys) {
    String old = "{ " + keys.replace("KEY", former) + " }";
    String standard = "{ " + keys.replace("KEY", current) + " }";
    Scenario scenario = read(old);
    ScenarioWriter writer = new ScenarioWriter(PROTOCOLS);

    assertThat(read(standard)).isEqualTo(scenario);
    assertThat(SCHEMA.validate(old, InputFormat.YAML)).isEmpty();
    assertThat(SCHEMA.validate(standard, InputFormat.YAML)).isEmpty();
    for (String text :
        List.of(writer.print(scenario, Optional.empty()), writer.printBriefly(scenario))) {
      assertThat(text).contains(current + ":").doesNotContain(former + ":");
      assertThat(read(text)).isEqualTo(scenario);
    }
  }

  private record OwnPaxos(String name, String about, PaxosConfig defaults, List<String> services)
      implements Protocol<PaxosConfig> {
    @Override
    public Deployment<?> deploy(PaxosConfig config, List<NodeId> nodes, Optional<String> flaw) {
      return new PaxosProtocol().deploy(config, nodes, flaw);
    }
  }

  @Test
  void aliasesFollowTheConfigurationIntoAUsersProtocol() {
    PaxosProtocol paxos = new PaxosProtocol();
    Protocols own =
        Protocols.of(List.of(new OwnPaxos("mine", "", paxos.defaults(), paxos.services())));
    String file = system("mine", "timeout: 70ms");

    Scenario scenario =
        new ScenarioLoader(own).parse(file, "test", List.of("system.config.patience=90ms"));

    assertThat(((PaxosConfig) scenario.system().config()).timeout()).hasMillis(90);
  }

  @ParameterizedTest
  @CsvSource({"patience, timeout", "timeout, patience"})
  void anOverrideReplacesOrRemovesTheOtherName(String inFile, String inOption) {
    String file = system("paxos", inFile + ": 70ms");
    assertThat(read(file, "system.config." + inOption + "=80ms"))
        .isEqualTo(read(system("paxos", "timeout: 80ms")));
    assertThat(read(file, "system.config." + inOption + "=null"))
        .isEqualTo(read(system("paxos", "")));
  }

  @Test
  void anOverrideReachesInsideAKeyOfTheOtherName() {
    String file = system("raft", "") + "checks: [{ level: { queue: { most: '< 2' } } }]\n";
    assertThat(read(file, "checks[0].gauge.queue.most='< 3'"))
        .isEqualTo(read(file.replace("< 2", "< 3")));
    assertThat(read(file + "chance: {}\n", "randomness=null").randomness()).isEmpty();
  }

  @Test
  void bothNamesAtOnceAreRefused() {
    String problem =
        "system.config.timeout: given twice, also under its former name patience; keep only timeout";
    String both = system("paxos", "patience: 70ms, timeout: 80ms");
    assertThatThrownBy(() -> read(both)).hasMessage("test:1:54: " + problem);
    assertThat(SCHEMA.validate(both, InputFormat.YAML)).isNotEmpty();
    assertThatThrownBy(() ->
            read(system("paxos", ""), "system.config.timeout=1s", "system.config.patience=2s"))
        .hasMessage("--set system.config.patience=2s: " + problem);
  }

  @Test
  void errorsAndTheGlossaryUseTheCurrentName() {
    assertThatThrownBy(() -> read(system("paxos", "timeuot: 1s")))
        .hasMessageEndingWith("did you mean 'timeout'?");
    assertThatThrownBy(() -> read(system("paxos", "") + "patience: 1s\n"))
        .hasMessageContaining("belongs at system.config.timeout");
    assertThatThrownBy(() -> read(system("saga", "patience: 0s")))
        .hasMessageStartingWith("test:1:47: system.config.timeout: timeout ");
    assertThat(Glossary.configuration(PROTOCOLS.require("paxos")))
        .anyMatch(setting -> setting.name().equals("timeout") && setting.usual().isPresent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"opening", "initialBalance"})
  void anInactiveSettingIsReportedUnderEitherName(String key) {
    Scenario scenario = read(system("saga", key + ": 7, steps: [{ do: a, at: orders }]"));
    assertThat(
            SettingDiagnostics.of(scenario, scenario.prepare(PROTOCOLS), PROTOCOLS).stream()
                .map(Diagnostic::sentence)
                .toList())
        .anyMatch(warning -> warning.startsWith("initialBalance has no effect"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"opening", "initialBalance"})
  void aSharedSettingSurvivesAChangeOfProtocol(String key, @TempDir Path folder)
      throws IOException {
    String text = system("saga", key + ": 7, timeout: 2s");
    Path file = Files.writeString(folder.resolve("saga.yaml"), text);
    List<String> variant = List.of("system.protocol=saga-by-events");
    assertThat(
            ProtocolSwitchOverrides.of(file, List.of(), read(text), variant, PROTOCOLS).dropped())
        .isEmpty();
    assertThatThrownBy(() -> read(text, "system.protocol=raft"))
        .hasMessageContaining("cannot run the scenario's own initialBalance");
  }

  @Test
  void aUsersRecordKeepsItsNames() {
    RecordCodec<Own> codec =
        new Codecs(Path.of(""), new ScenarioNodes(List.of(), List.of())).record(Own.class);
    Value value =
        new Value(YamlReader.file("own", "{ patience: 1, timeout: 2 }").orElseThrow(), "");
    assertThat(codec.read(value)).isEqualTo(new Own(1, 2));
  }
}
