package dev.faultline.campaigns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults under which campaigns have found bugs in the protocol {@code services}. */
class ServicesFindingsTest {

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
