package dev.faultline.family.kafka;

import dev.faultline.protocols.kafka.system.KafkaProtocol;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The release of Kafka on the class path of the tests. */
final class TestKafka {
  static final Protocols PROTOCOLS = Protocols.of(List.of(new KafkaProtocol()));

  private TestKafka() {}

  static KafkaInstallation installation() {
    return KafkaInstallation.of(
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.endsWith(".jar"))
            .map(Path::of)
            .filter(jar -> !jar.toString().contains("/target/"))
            .toList());
  }

  static RealKafkaScenario scenario(String yaml) {
    return new RealKafkaScenario(
        new ScenarioLoader(PROTOCOLS).parse(yaml, "test.yaml", List.of()),
        PROTOCOLS,
        installation());
  }
}
