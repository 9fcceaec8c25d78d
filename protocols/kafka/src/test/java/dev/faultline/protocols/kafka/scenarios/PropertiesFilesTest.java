package dev.faultline.protocols.kafka.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PropertiesFilesTest {
  private final List<String> remarks = new ArrayList<>();
  private final Path folder;

  PropertiesFilesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "linger.ms=20",
        "\uFEFFlinger.ms = 20 \t\r\n",
        "! comment\r  linger.ms:20\r",
        "# comment \\\nlinger.ms 20",
        "linger.\\\n   ms=2\\\r\n  0",
        "client.id=a\\\\\nlinger.ms=\\u00320",
        "linger.ms=1\nlinger.ms=+020\nenable.idempotence=TRUE"
      })
  void javaSyntaxIsRead(String text) throws IOException {
    write(text);
    assertThat(Settings.config(load("producer: a.properties")).producer().linger()).hasMillis(20);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1"})
  void aCommentInAnyEncodingIsRead(String encoding) throws IOException {
    Files.writeString(folder.resolve("a.properties"), "# Größe\nacks=1", Charset.forName(encoding));
    assertThat(Settings.config(load("producer: a.properties")).producer().acks())
        .isEqualTo(Acks.LEADER);
  }

  @Test
  void aCommentInLatin1DoesNotTurnYamlIntoProperties() throws IOException {
    Files.writeString(
        folder.resolve("a.yml"),
        "# Größe\nacks: \"1\"  # leader only",
        StandardCharsets.ISO_8859_1);

    assertThat(Settings.config(load("producer: a.yml")).producer().acks()).isEqualTo(Acks.LEADER);
  }

  @Test
  void yamlAndOptionsOverrideTheFile() throws IOException {
    write("acks=0\nretries=7\nlinger.ms=9");
    KafkaConfig expected = Settings.config("producer: { acks: 1, retries: 7 }");
    assertThat(Settings.config(load("producer: { acks: 1, file: a.properties, linger.ms: null }")))
        .isEqualTo(expected);
    assertThat(
            Settings.config(
                load(
                    "producer: a.properties",
                    "system.config.producer.acks=1",
                    "system.config.producer.linger.ms=null")))
        .isEqualTo(expected);
  }

  @Test
  void ignoredKeysAreListedOnceAndTheirValuesNowhere() throws IOException {
    write(
        "ssl.key.password=hunter2\nschema.registry.url=hunter2\nhunter2==\nmy.plugin=hunter2\nretries=3");
    Scenario scenario = load("producer: a.properties, broker: { zookeeper.connect: hunter2 }");
    assertThat(remarks)
        .hasSize(2)
        .startsWith("note: system.config.producer: from a.properties: retries=3")
        .last()
        .asString()
        .containsOnlyOnce("ssl.key.password")
        .contains(
            "schema.registry.url (a plugin's)",
            "my.plugin (unknown)",
            "line 3",
            "zookeeper.connect")
        .doesNotContain("hunter2");
    assertThat(Settings.print(scenario) + scenario).doesNotContain("hunter2", "a.properties");
    assertThat(Scenarios.parse(Settings.print(scenario))).isEqualTo(scenario);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          broker: a.properties | min.insync.replica=2 | did you mean 'min.insync.replicas'?
          broker: a.properties | default.replication.factor=4 | number of brokers
          broker: a.properties | acks=all | belongs in system.config.producer
          broker: a.properties | log.dirs=C:\\users | write a backslash as
          broker: a.properties | num.partitions=3 # three | expected a whole number
          broker: a.properties | time,latency | expected lines such as
          producer: a.properties | ack=1 | did you mean 'acks'?
          consumer: a.properties | heartbeat.interval.ms=50000 | more than heartbeat.interval.ms
          topics: { t: a.properties } | replication.factor=4 | number of brokers
          groups: { g: { consumer: a.properties } } | session.timeout.ms=4000 | group.min.session
          """)
  void errorsNameTheLineOfTheFile(String config, String line, String message) throws IOException {
    write("# comment\n\n" + line);
    assertThatThrownBy(() -> load(config))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("a.properties:3:1: ")
        .hasMessageContaining(message);
  }

  @Test
  void largeAndBinaryFilesAreRefused() throws IOException {
    write("#".repeat((1 << 20) + 1));
    assertThatThrownBy(() -> load("broker: a.properties"))
        .hasMessageContaining("larger than 1 MiB");
    write("a\0b");
    assertThatThrownBy(() -> load("broker: a.properties")).hasMessageContaining("binary data");
  }

  @Test
  void anEmptyFileCausesAWarning() throws IOException {
    write("# acks=1");
    load("producer: a.properties");
    assertThat(remarks)
        .containsExactly("warning: system.config.producer: the file has no settings");
  }

  private void write(String text) throws IOException {
    Files.writeString(folder.resolve("a.properties"), text);
  }

  private Scenario load(String config, String... overrides) throws IOException {
    Path file = Files.writeString(folder.resolve("test.yaml"), Settings.yaml(config));
    return new ScenarioLoader(Scenarios.PROTOCOLS, remarks::add).load(file, List.of(overrides));
  }
}
