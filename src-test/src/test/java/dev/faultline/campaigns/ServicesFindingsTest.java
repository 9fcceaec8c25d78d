package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What campaigns reach in the protocol {@code services}, and the faults that have shown bugs. */
class ServicesFindingsTest {

  @Test
  @Tag("system")
  void aCampaignFromTheCalmSystemReachesAutoscalersStalledRolloutsAndAlerts(@TempDir Path out) {
    Done fuzz =
        InProcess.run(
            "fuzz", "services/calm", "--seeds=60", "--jobs=1", "--no-canary", "--out=" + out);

    assertThat(fuzz.exit()).as(fuzz.output()).isZero();
    assertThat(fuzz.output())
        .containsPattern("services/scaled [1-9]")
        .containsPattern("services/rollout-stalled [1-9]")
        .containsPattern("services/alert-fired [1-9]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // The host is back before the API server has stored the end of its pods.
        "[{ at: 5s, for: 20ms, stop: { target: all } }]",
        "[{ at: 4s, for: 20s, crash: { target: kube-apiserver } }, { at: 5s, for: 10s, stop: { target: all } }]",
        // The container is removed, but the deletion of its pod is lost.
        "[{ at: 5s, for: 15s, stop: { target: all } }, { at: 6s, for: 10s, crash: { target: kube-apiserver } }]"
      })
  void theCalmSystemRecovers(String faults) {
    Done run =
        InProcess.run(
            "run",
            "services/calm",
            "--set=duration=30s",
            "--set=recovery=true",
            "--set=checks=[services]",
            "--set=faults=" + faults,
            "--no-files");

    assertThat(run.exit()).as(run.output()).isZero();
  }
}
