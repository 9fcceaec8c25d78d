package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.services.ServicesFact.PodScheduled;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The notes about differences from the real systems on which a run depends. */
class RunNotesTest {

  private static final String SCENARIO =
      """
      duration: 40s
      recovery: false
      system:
        protocol: services
        config:
          services:
            web: { endpoints: { get: { calls: [api] } } }
            api: { replicas: 2, preStop: 3s }
      workload: { clients: 1, rate: 10/s, timeout: 12s }
      faults: [{ at: 2s, rollout: { target: api } }]
      checks: [services]
      """;

  private static List<String> notes(String overrides) {
    return ObservedRun.of(SCENARIO, overrides.split("; ", -1))
        .result()
        .measurements()
        .diagnostics()
        .stream()
        .map(Diagnostic::toString)
        .toList();
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          .web.edges.api.mesh=true; .api.endpoints.default.wait=8s | .api.endpoints.default.wait=1s | Istio's sidecar ends
          .web.edges.api.mesh=true; .api.endpoints.default.wait=8s | .web.edges.api.mesh=false | Istio's sidecar ends
          .web.edges.api={ http2: {}, policy: round-robin }; .api.statefulSet=true | .web.edges.api.http2.minResolutionInterval=0s | web knew none of the ready pods
          .web.edges.api.http2=true; faults=[{ at: 2s, for: 15s, kill: { target: api } }] | faults[0].for=0s | gRPC backs off
          .web.edges.api.http2=true; faults=[{ at: 2s, for: 15s, kill: { target: api } }] | .web.edges.api.mesh=true | gRPC backs off
          .api={ threads: 1, livenessProbe: {}, endpoints: { default: { wait: 150ms } } }; faults=[] | .api.threads=5 | the liveness probe of api passed
          .api={ threads: 1, livenessProbe: {}, endpoints: { default: { wait: 150ms } } }; faults=[] | .api.livenessProbe.endpoint=default | the liveness probe of api passed
          .api={ statefulSet: {}, startupTime: 1s }; faults=[{ at: 2s, drain: { target: [h1, h2] } }] | .api.statefulSet.volume=none | a volume of api moved
          .api={ replicas: 1, statefulSet: { volume: none }, tolerationSeconds: 0 }; .web.replicas=0; .web.endpoints.get.calls=[]; system.config.ingress.routes={ api: 100% }; duration=80s; faults=[{ at: 2s, crash: { target: h1 } }]; workload.timeout=2s; system.nodes=2 | .api.statefulSet=null | stays terminating
          .api.autoscaler={ minReplicas: 3, maxReplicas: 4, busyThreads: 5 }; faults[0].at=20s | .api.replicas=3 | kubectl apply
          .api={ database: { maxConnections: 1 }, endpoints: { default: { wait: 300ms } } }; faults=[] | .api.database.maxConnections=100 | HikariCP
          .api={ database: { maxConnections: 1 }, endpoints: { default: { wait: 300ms } } }; faults=[] | faults=[{ at: 2s, errors: { target: web } }] | HikariCP
          .web.replicas=3; faults[0].rollout.target=web | system.config.ingress.edges.web.retries=true | ingress-nginx does by default
          .web.replicas=3; faults[0].rollout.target=web | system.config.ingress.via=kube-proxy | ingress-nginx does by default
          .web.replicas=3; .api.replicas=1; .web.endpoints.get.calls=[]; system.config.ingress.routes={ web: 100% }; faults=[{ at: 2s, crash: { target: h1 } }] | workload.timeout=2s | cannot connect in 5s
          .web.replicas=2; system.config.ingress.edges.web.retries={ attempts: 3 }; faults=[{ at: 2s, errors: { target: web-1 } }] | system.config.ingress.edges.web.retries.host=any | can pick the same pod again
          .api.endpoints.default.wait=200ms; system.config.monitoring.alerts.Slow={ metric: slow-ratio, service: api, slowerThan: 500ms, above: 1% }; faults=[] | .api.endpoints.default.wait=100ms | unless a bucket ends at the threshold
          .web.endpoints.get.wait=20s; workload.timeout=30s; faults=[] | system.config.ingress.edges.web.timeout=18s | ingress-nginx waits 60s
          .api.endpoints.default.wait=20s; workload.timeout=30s; system.config.ingress.edges.web.timeout=25s; faults=[] | .web.edges.api.timeout=10s | slow calls would succeed
          faults=[{ at: 2s, pause: { target: api } }] | faults[0].for=17s | run out of threads
          .web.replicas=3; faults=[{ at: 2s, partition: { isolate: web-1 } }] | faults=[{ at: 2s, pause: { target: web-1 } }] | cannot connect in 5s
          .web.preStop=20s; system.config.cluster.endpointPropagation=5s..15s; faults[0].rollout.target=web | system.config.ingress.registrationDelay=10s | without readiness gates
          .web.preStop=20s; system.config.cluster.endpointPropagation=5s..15s; faults[0].rollout.target=web | .web.minReadySeconds=16 | without readiness gates
          .api={ replicas: 2, readinessProbe: { periodSeconds: 1 } }; .web.edges.api={ http2: true, timeout: 1s }; faults=[{ at: 2s, pause: { target: api } }] | faults[0].for=8s | web kept calling pods of api
          .web={ replicas: 2, podAntiAffinity: topology.kubernetes.io/zone }; system.config.ingress={ routes: { web: 100% }, edges: { web: { retries: { host: any }, attemptTimeout: 100ms, policy: round-robin } } }; network.zones=[a, b]; faults=[{ at: 2s, crash: { target: a } }] | faults=[{ at: 2s, crash: { target: a } }, { at: 2s, for: 20s, partition: { isolate: c1 } }]; workload.timeout=2s | c1 outlived its zone
          .api={ strategy: { type: Recreate } } | faults[0].rollout.crashAfter=5s | its startupTime is 0s
          .api={ strategy: { type: Recreate } } | faults=[{ at: 2s, rollout: { target: api } }, { at: 15s, errors: { target: api } }] | its startupTime is 0s
          .api={ strategy: { type: Recreate } } | .api.startupTime=1s | its startupTime is 0s
          .api={ readinessProbe: { periodSeconds: 1 } }; faults=[{ at: 2s, for: 0s, kill: { target: api } }] | faults=[{ at: 2s, for: 6s, pause: { target: api } }] | its startupTime is 0s
          system.nodes=1; duration=140s; .web.replicas=0; .api.replicas=1; .web.endpoints.get.calls=[]; system.config.ingress.routes={ api: 100% }; faults=[{ at: 2s, crash: { target: h1 } }] | .api.tolerationSeconds=30 | a cloud controller deletes the Node
          system.nodes=1; duration=140s; .web.replicas=0; .api.replicas=1; .web.endpoints.get.calls=[]; system.config.ingress.routes={ api: 100% }; faults=[{ at: 2s, crash: { target: h1 } }] | faults[0].for=80s | a cloud controller deletes the Node
          .api={ threads: 2, queue: 1, autoscaler: { maxReplicas: 4, busyThreads: 1 }, endpoints: { default: { wait: 300ms } } }; faults=[] | .api.threads=50 | a custom metric
          """)
  void aNoteAppearsOnlyWithItsTrigger(String trigger, String without, String note) {
    assertThat(notes(trigger)).singleElement().asString().contains(note, "[services/");
    assertThat(notes(trigger + "; " + without)).isEmpty();
  }

  @Test
  void keepAliveAvoidsMostLossesOfAPausedPod() {
    String paused =
        ".web.edges.api.timeout=2s; faults=[{ at: 2s, for: 30s, pause: { target: api-1 } }]";
    int lost = ObservedRun.of(SCENARIO, paused.split("; ", -1)).failures().size();
    String pooled = paused + "; .web.edges.api.keepAlive=true";

    assertThat(ObservedRun.of(SCENARIO, pooled.split("; ", -1)).failures())
        .hasSizeLessThan(lost / 10);
  }

  @Test
  void aBalancerThatRegistersPodsLateHasNoTargetUnlessTheRolloutWaits() {
    String late =
        ".web.preStop=20s; faults[0].rollout.target=web; system.config.ingress.registrationDelay=10s";
    List<Double> failures = ObservedRun.of(SCENARIO, late.split("; ", -1)).failures();

    assertThat(failures.getLast() - failures.getFirst()).isBetween(7.0, 12.0);
    assertThat(
            ObservedRun.of(SCENARIO, (late + "; .web.minReadySeconds=13").split("; ", -1))
                .failures())
        .isEmpty();
  }

  @Test
  void aPodWithoutAGracePeriodIsReplacedWhileItsHostIsDead() {
    String scenario =
        ".api={ replicas: 3, statefulSet: { volume: none }, tolerationSeconds: 0 }; duration=80s;"
            + " faults=[{ at: 2s, crash: { target: h1 } }]; .api.terminationGracePeriodSeconds=";

    assertThat(newPodsOfApi(scenario + 0)).isOne();
    assertThat(newPodsOfApi(scenario + 1)).isZero();
  }

  private static long newPodsOfApi(String overrides) {
    return ObservedRun.of(SCENARIO, overrides.split("; ", -1)).facts(PodScheduled.class).stream()
        .filter(fact -> fact.pod().name().startsWith("api"))
        .count();
  }
}
