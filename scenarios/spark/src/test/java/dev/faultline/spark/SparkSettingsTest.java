package dev.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.apache.spark.SparkConf;
import org.junit.jupiter.api.Test;

class SparkSettingsTest {
  private static final String ATTEMPTS = "spark.task.maxFailures";

  private final SparkConf conf = new SparkConf(false).set("spark.log.level", "WARN");

  @Test
  void theClusterDeployModeIsRefused() {
    conf.set("spark.submit.deployMode", "cluster");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SparkSettings.of(conf))
        .withMessageStartingWith("--deploy-mode: expected client");
  }

  @Test
  void sparkAttemptsATaskOnceUnlessTheUserSetsMore() {
    assertThat(SparkSettings.of(conf).conf().get(ATTEMPTS)).isEqualTo("1");
    assertThat(SparkSettings.of(conf.set(ATTEMPTS, "3")).conf().get(ATTEMPTS)).isEqualTo("3");
  }
}
