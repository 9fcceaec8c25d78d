package dev.faultline.program.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultOwnPackagesTest {
  @Test
  void siblingsOfTheMainPackageAreIncluded() {
    assertThat(DefaultOwnPackages.of(List.of("com.example.orders.web.Main", "Adapter")))
        .containsExactly("", "com.example");
  }

  @Test
  void otherProjectsOfASharedDomainAndStandInsAreNot() {
    assertThat(
            DefaultOwnPackages.of(
                List.of("org.apache.zookeeper.server.Main", "dev.faultline.standin.redis.Main")))
        .containsExactly("org.apache.zookeeper");
  }

  @Test
  void aPackageBelowAnotherIsNotRepeated() {
    assertThat(DefaultOwnPackages.of(List.of("kafka.tools.StorageTool", "kafka.Kafka")))
        .containsExactly("kafka");
  }
}
