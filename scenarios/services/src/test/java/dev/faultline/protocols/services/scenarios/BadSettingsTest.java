package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.ScenarioException;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that are pasted from other tools, or lack a unit, get one line that names the fix. */
class BadSettingsTest {

  private static final String SCENARIO =
      """
      system:
        protocol: services
        config:
          services:
            db: {}
            api: { %s }
          %s
      """;

  private static void assertRefused(String ofApi, String ofConfig, String place, String message) {
    assertThatThrownBy(
            () -> ObservedRun.scenario(String.format(Locale.ROOT, SCENARIO, ofApi, ofConfig)))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith(place)
        .hasMessageContaining(message)
        .message()
        .doesNotContain("\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          containers: [{ name: api }]                     | or convert the manifest with faultline import kubernetes
          edges: { db: { grpc: true } }                   | write http2: true
          edges: { db: { mesh: { retries: { retryOn: 5xy } } } } | expected a status code or one of 5xx, gateway-error
          edges: { db: { http2: true, outlierDetection: true } } | outlierDetection: needs mesh: true
          edges: { db: { connections: 2, minConnections: 3 } } | minConnections: expected 0 to 2, got 3
          statefulSet: true, strategy: { canary: true }   | a statefulSet or a database cannot have a canary
          podAntiAffinityTerms: [{ topologyKey: kubernetes.io/hostname, services: [dbb] }] | did you mean 'db'?
          hpa: {}                                         | hpa: unknown key; write autoscaler: { maxReplicas: 10, cpuUtilization: 70 }
          autoscaler: { averageUtilization: 70 }          | as cpuUtilization: 70
          minAvailable: 1                                 | unknown key here, it belongs at system.config.services.api.disruptionBudget.minAvailable
          strategy: { maxSurge: 1 }                       | it belongs at system.config.services.api.strategy.rollingUpdate.maxSurge
          calls: [db]                                     | it belongs at system.config.services.api.endpoints.NAME.calls
          endpoints: { get: { replicas: 2 } }             | it belongs at system.config.services.NAME.replicas
          endpoints: { get: { calls: [{ call: db, retries: 3 }] } } | under this service's edges.NAME
          endpoints: { get: { cpu: 500 } }                | get.cpu: expected a duration with a unit such as 150ms
          resources: { requests: { cpu: 500 } }           | fits no host with cluster.hostCpu 4 and hostMemory 16Gi; did you mean 500m?
          cache: { hitRate: 90 }                          | did you mean 90%?
          endpoints: { get: { calls: [db/query] } }       | calls[0]: db declares no endpoints, got 'query'; call db, or declare the endpoint under services.db.endpoints
          readinessProbe: { endpoint: /healthz }          | api declares no endpoints, got '/healthz'; omit this key
          endpoints: { get: { calls: [api/got] } }        | expected api/get, got 'api/got'; did you mean 'api/get'?
          endpoints: { get: { calls: [api] } }            | unbounded recursion: api/get → api/get
          edges: { db: { timeout: 1s } }                  | edges.db: api never calls db; add it to the calls of an endpoint
          """)
  void aBadSettingOfAServiceIsRefusedAtItsLine(String settings, String message) {
    assertRefused(settings, "", "test:6:", message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          monitoring: { slo: 99.9 }                   | got 9990%; did you mean 99.9%?
          monitoring: { slo: { target: 99.9% } }      | slo.target: unknown key; write objective: 99.9%
          monitoring: { alerts: { A: { expr: up } } } | A.expr: unknown key; there is no PromQL
          ingress: { retries: true }                  | it belongs at system.config.ingress.edges.NAME.retries
          ingress: { edges: { db: { retries: true, hedging: true } } } | ingress.edges.db.hedging: expected either 'retries' or 'hedging'
          cluster: { nodes: 5 }                       | write the number of hosts as system.nodes
          """)
  void aBadSettingBesideTheServicesIsRefusedAtItsLine(String settings, String message) {
    assertRefused("", settings, "test:7:", message);
  }

  @Test
  void aManifestIsNoScenario() {
    String manifest = "{ apiVersion: apps/v1, kind: Deployment }";
    String advice = "; convert Kubernetes manifests with faultline import kubernetes";

    assertThatThrownBy(() -> ObservedRun.scenario(manifest))
        .hasMessage("test:1:1: expected a scenario, got a manifest" + advice);
    assertThatThrownBy(() -> ObservedRun.scenario(manifest + "\n---\n" + manifest))
        .hasMessageEndingWith("here a second begins" + advice);
  }

  @Test
  void aServiceCannotHaveTheNameOfAPod() {
    assertThatThrownBy(() ->
            ObservedRun.scenario(
                "system: { protocol: services, config: { services: { db: {}, db-2: {} } } }"))
        .hasMessageEndingWith("services.db-2: a pod of db has this name; choose another");
  }

  @Test
  void repeatedCallsMultiplyTowardsTheLimitOfOneRequest() {
    assertRefused(
        "endpoints: { outer: { calls: [{ call: api/inner, times: 400 }] }, inner: { calls: [{ call: db, times: 400 }] } }",
        "",
        "test:6:",
        "one request must cause at most 100000 calls");
  }
}
