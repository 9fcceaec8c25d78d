package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.exposed;
import static dev.faultline.family.services.importer.Imports.manifests;
import static dev.faultline.family.services.importer.Imports.object;
import static dev.faultline.family.services.importer.Imports.variable;
import static dev.faultline.family.services.importer.Imports.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields of manifests that change a result, but are not simulated. */
class IgnoredFieldsTest {

  private static List<Diagnostic> warnings(String service, String route, String policy) {
    return manifests(
            exposed("web", variable("API_URL", "http://api:80")),
            workload("api", "").replace("spec: { selector", "spec: { " + service + " selector"),
            object(
                "VirtualService",
                "api",
                "hosts: [api], http: [{ " + route + " route: [{ destination: { host: api } }] }]"),
            object("DestinationRule", "api", "host: api, trafficPolicy: { " + policy + " }"))
        .warnings();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | fault: { abort: { httpStatus: 500 } }, | '' | injects
          '' | mirror: { host: web }, | '' | less load
          '' | '' | connectionPool: { http: { http1MaxPendingRequests: 1 } } | limits
          '' | '' | connectionPool: { tcp: { maxConnections: 1 } } | limits
          '' | '' | loadBalancer: { consistentHash: { useSourceIp: true } } | more evenly
          sessionAffinity: ClientIP, | '' | '' | more evenly
          trafficDistribution: PreferClose, | '' | '' | other hosts and zones
          """)
  void aWarningSaysWhatDiffers(String service, String route, String policy, String consequence) {
    assertThat(warnings(service, route, policy))
        .singleElement()
        .asString()
        .contains(consequence, "[import/not-simulated]");
  }

  @Test
  void defaultsAndSimulatedFieldsGetNoWarning() {
    assertThat(
            warnings(
                "sessionAffinity: None,",
                "timeout: 1s,",
                "connectionPool: { tcp: { connectTimeout: 1s } }"))
        .isEmpty();
  }

  @Test
  void poolSettingsThatRejectNoCallGetNoWarning() {
    assertThat(
            warnings(
                "",
                "",
                "connectionPool: { tcp: { maxConnectionDuration: 1h }, http: { idleTimeout: 1h, maxRequestsPerConnection: 1 } }"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          canary: { steps: [{ setWeight: 10 }, { analysis: { templates: [a] } }] } | not aborted
          canary: { analysis: { templates: [a] } } | not aborted
          blueGreen: { prePromotionAnalysis: { templates: [a] } } | not aborted
          canary: { steps: [{ setWeight: 10 }, { setCanaryScale: { replicas: 1 } }] } | step 2 of Rollout web, setCanaryScale
          """)
  void whatARolloutLosesGetsAWarning(String strategy, String warning) {
    String rollout =
        exposed("web", "")
            .replace("Deployment", "Rollout")
            .replace("spec: { template", "spec: { strategy: { " + strategy + " }, template");

    assertThat(manifests(rollout).warnings()).singleElement().asString().contains(warning);
  }

  @ParameterizedTest
  @CsvSource({
    "'', does not scale",
    "'{ resource: { name: cpu, target: { averageUtilization: 50 } } },', only CPU utilization"
  })
  void otherMetricsOfAnAutoscalerGetAWarning(String cpu, String warning) {
    String autoscaler =
        object(
            "HorizontalPodAutoscaler",
            "web",
            "maxReplicas: 3, scaleTargetRef: { kind: Deployment, name: web }, metrics: ["
                + cpu
                + " { type: Pods }]");

    assertThat(
            manifests(exposed("web", "resources: { requests: { cpu: 1 } }"), autoscaler).warnings())
        .singleElement()
        .asString()
        .contains(warning);
  }

  @Test
  void theUpstreamsOfConsulAreCalls() {
    String web =
        exposed("web", "")
            .replace(
                "metadata: { labels",
                "metadata: { annotations: { consul.hashicorp.com/connect-service-upstreams: "
                    + "'a:1, b.svc:2, c.svc.shop.ns:3, d:4:dc2' }, labels");

    assertThat(
            manifests(
                    web, workload("a", ""), workload("b", ""), workload("c", ""), workload("d", ""))
                .text())
        .contains("- a #", "- b #", "- c #", "it names a datacenter")
        .doesNotContain("- d #");
  }

  @Test
  void onlyWhatCanChangeAResultIsInTheSectionAndNothingTwice() {
    String web =
        exposed("web", "")
            .replace(
                "containers:",
                "volumes: [{ name: a, persistentVolumeClaim: { claimName: uploads } }], containers:");
    String harmless = object("ServiceAccount", "web", "");

    assertThat(manifests(web, object("PersistentVolumeClaim", "uploads", ""), harmless).text())
        .contains("- 'PersistentVolumeClaim uploads' # with ReadWriteOnce")
        .contains("# left out: ServiceAccount web")
        .containsOnlyOnce("uploads")
        .containsOnlyOnce("- '");
    assertThat(manifests(web).text()).contains("- 'PersistentVolumeClaim uploads'");
    assertThat(manifests(exposed("web", ""), harmless).text()).doesNotContain("leftOut:");
  }

  @Test
  void aTcpProbeIsNamed() {
    assertThat(manifests(exposed("web", "livenessProbe: { tcpSocket: { port: 80 } }")).text())
        .contains("livenessProbe: { tcpSocket: {} }", "ignored: livenessProbe.tcpSocket");
    assertThat(manifests(exposed("web", "livenessProbe: { httpGet: { port: 80 } }")).text())
        .doesNotContain("ignored:");
  }

  @Test
  void onlyTheAnnotationsOfPodsThatChangeTheirBehaviourAreNamed() {
    String web =
        exposed("web", "")
            .replace(
                "metadata: { labels",
                "metadata: { annotations: { proxy.istio.io/config: secret, checksum/config: a }, labels");

    assertThat(manifests(web).text())
        .contains("- 'web: the annotation proxy.istio.io/config")
        .doesNotContain("checksum", "secret");
  }
}
