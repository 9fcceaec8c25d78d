package dev.faultline.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.standin.support.ConfigurationError;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationTest {

  @ParameterizedTest
  @CsvSource({
    "Postgres, com.h2database, h2",
    "Redis, com.github.fppt, jedis-mock",
    "Kafka, org.apache.kafka, kafka_2.13"
  })
  void aMissingLibraryIsNamedWithTheTestedVersion(String main, String group, String artifact)
      throws Exception {
    String version =
        Files.readString(Path.of("pom.xml"))
            .replace(
                "${kafka.version}",
                Files.readString(Path.of("../../pom.xml"))
                    .replaceFirst("(?s).*<kafka.version>([^<]+).*", "$1"))
            .replaceFirst(
                "(?s).*<artifactId>" + artifact + "</artifactId>\\s*<version>([^<]+).*", "$1");
    URL[] onlyOurs = {Http.class.getProtectionDomain().getCodeSource().getLocation()};
    try (var loader = new URLClassLoader(onlyOurs, ClassLoader.getPlatformClassLoader())) {
      Class<?> standIn = loader.loadClass("dev.faultline.standin." + main);
      String coordinates = group + ":" + artifact + ":" + version;

      assertThatThrownBy(
              () -> standIn.getMethod("main", String[].class).invoke(null, (Object) null))
          .hasRootCauseMessage("this stand-in needs " + coordinates + " on the class path");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --prot=1                 | expected --port=VALUE or --idempotency-header=VALUE, got '--prot=1'
          --port=70000             | --port must be from 1 to 65535, got '70000'
          --port=80                | expected at least one route
          POST /a                  | expected a route 'METHOD /PATH STATUS
          POST /a 200 chance=101%  | expected an option such as chance=5%
          GET /a?b=1 200           | a route's path must have no query
          POST /a 200 dealy=1s     | expected an option such as chance=5%
          """)
  void badArgumentsOfHttpGetOneLine(String argument, String message) {
    assertThatThrownBy(() -> Http.main(new String[] {argument}))
        .isInstanceOf(ConfigurationError.class)
        .hasMessageStartingWith(message);
  }

  @Test
  void aBadTopicGetsOneLine() {
    assertThatThrownBy(() -> new KafkaBroker(9092, List.of("orders:0")))
        .hasMessage("expected TOPIC, TOPIC:PARTITIONS or SETTING=VALUE, got 'orders:0'");
  }

  @Test
  void aRouteHasAnEffectIfItSucceedsAndIsNoRead() {
    assertThat(List.of("POST /a 201", "GET /a 200", "POST /a 402", "PUT /a 200 effect=false"))
        .map(line -> HttpRoute.parse(line).hasEffect())
        .containsExactly(true, false, false, false);
  }
}
