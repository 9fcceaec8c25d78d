package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.exposed;
import static dev.faultline.family.services.importer.Imports.manifests;
import static dev.faultline.family.services.importer.Imports.object;
import static dev.faultline.family.services.importer.Imports.variable;
import static dev.faultline.family.services.importer.Imports.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.diagnostic.Diagnostic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typos in manifests, and references to nothing. */
class ManifestMistakesTest {

  private static final String VALID =
      exposed("web", variable("API_URL", "http://orders:80"))
          + workload(
                  "orders",
                  "resources: { requests: { cpu: 1 } }, readinessProbe: { periodSeconds: 5 }")
              .replace("spec: { template", "spec: { replicas: 3, template")
              .replace("spec: { selector", "spec: { clusterIPs: [10.0.0.1], selector")
          + object(
              "HorizontalPodAutoscaler",
              "h",
              "maxReplicas: 5, scaleTargetRef: { kind: Deployment, name: 'orders' }")
          + object(
              "PodDisruptionBudget",
              "orders-pdb",
              "minAvailable: 1, selector: { matchLabels: { app: 'orders' } }")
          + object(
              "DestinationRule",
              "d",
              "host: orders, trafficPolicy: { outlierDetection: { consecutiveErrors: 3 } }")
          + object("DestinationRule", "outside", "host: order.example.com")
          + object("Service", "agent", "selector: { app: agent }")
          + object(
              "PodDisruptionBudget",
              "db",
              "minAvailable: 1, selector: { matchLabels: { app: db } }")
          + object("UDPRoute", "u", "")
          + "{ apiVersion: example.com/v1, kind: Services, metadata: { name: s } }";

  @Test
  void validFieldsAndKindsThatAreNotReadGetNoWarning() {
    assertThat(manifests(VALID).warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          replicas: 3 | replica: 3 | 'replica' is ignored; did you mean 'replicas'?
          readinessProbe | readynessProbe | did you mean 'readinessProbe'?
          periodSeconds | periodseconds | did you mean 'periodSeconds'?
          requests | request | did you mean 'requests'?
          outlierDetection | outlierDetecton | did you mean 'outlierDetection'?
          HorizontalPodAutoscaler | HorizontalPodAutoscalar | did you mean 'HorizontalPodAutoscaler'?
          name: 'orders' | name: order | did you mean 'Deployment orders'?
          kind: Deployment, name | kind: Rollout, name | did you mean 'Deployment orders'?
          app: 'orders' | app: other | orders-pdb is left out: its selector does not match
          host: orders | host: order | did you mean 'orders'?
          selector: { app: orders } | selector: { app: other } | does not match the pods of Deployment orders
          """)
  void aMistakeIsNamed(String right, String wrong, String warning) {
    assertThat(manifests(VALID.replace(right, wrong)).warnings())
        .filteredOn(ImportDiagnostics.SUSPICIOUS_INPUT::matches)
        .map(Diagnostic::text)
        .filteredOn(line -> line.contains(warning))
        .singleElement()
        .asString()
        .startsWith("standard input:");
  }

  @Test
  void withoutAWorkloadTheErrorHasAHint() {
    assertThatThrownBy(() -> manifests(object("Deployement", "web", "")))
        .hasMessageContaining("did you mean 'Deployment'?");
    assertThatThrownBy(() -> manifests("{ apiVersion: kafka.strimzi.io/v1, kind: Kafka }"))
        .hasMessageContaining("system.config.broker");
  }
}
