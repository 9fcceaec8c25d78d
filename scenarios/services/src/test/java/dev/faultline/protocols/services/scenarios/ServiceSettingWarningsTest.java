package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The warnings about settings of {@code services} that have no effect, or not the intended one. */
class ServiceSettingWarningsTest {

  private static final Protocols PROTOCOLS = Protocols.installed();

  private static final String SCENARIO =
      """
      system:
        protocol: services
        config:
          services:
            api: { replicas: 2, endpoints: { get: { calls: [db] } } }
            db: {}
      workload: { clients: 1, rate: 5/s, timeout: 2s }
      """;

  /**
   * Overrides are separated by semicolons; one that starts with a dot is relative to the config.
   */
  private static Scenario load(String yaml, String overrides) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            yaml,
            "test",
            Pattern.compile("; ")
                .splitAsStream(overrides)
                .map(each -> each.startsWith(".") ? "system.config" + each : each)
                .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          .services.db.resources.limits.memory=1Gi | services.db.resources.limits.memory: memory use is not simulated, so no pod is killed
          .services.db.database.maxConnections=10; .services.api.edges.db.connections=5; faults=[{ at: 1s, rollout: { target: api } }] | services.db.database.maxConnections: its callers' pools can hold 15 connections (3 × 5 of api), more than 10. They open on demand
          .services.api.edges.db.http2.minResolutionInterval=1s | services.api.edges.db.http2.minResolutionInterval has no effect: it needs a policy other than random
          .services.api.edges.db={ timeout: 2m, http2: { keepaliveTime: 10s } } | services.api.edges.db.http2.keepaliveTime: a gRPC server permits a ping every 300s by default, so a call can fail with too_many_pings once the server has sent no data for 30s
          .services.api.edges.db.http2.keepaliveTime=10s; .services.api.endpoints.get.calls=[{ call: db, timeout: 1m }] | services.api.edges.db.http2.keepaliveTime: a gRPC server permits
          .ingress.via=kube-proxy; .ingress.edges.api={ timeout: 1m, http2: { keepaliveTime: 10s } }; workload.timeout=2m | ingress.edges.api.http2.keepaliveTime: a gRPC server permits
          .services.api.edges.db={ timeout: 2m, mesh: true, http2: { keepaliveTime: 10s } } | services.api.edges.db.http2.keepaliveTime has no effect
          .services.api.edges.db.minConnections=5 | services.api.edges.db.minConnections has no effect: it needs a database
          .services.api.edges.db.retries.host=untried | services.api.edges.db.retries.host has no effect: it needs a caller that knows the pods
          .services.api.edges.db={ http2: true, keepAlive: true } | services.api.edges.db.keepAlive has no effect
          .services.api.edges.db={ mesh: true, policy: round-robin } | services.api.edges.db.policy has no effect: it needs an edge without mesh
          .services.api.edges.db.mesh.retries.retryOn=unavailable | services.api.edges.db.mesh.retries.retryOn has no effect
          .ingress.edges.api.outlierDetection=true | ingress.edges.api.outlierDetection.maxEjectionPercent: 10 % of 2 pods is less than one, so none is ever ejected
          .ingress.edges.api={ mesh: true, attemptTimeout: 1s, outlierDetection: { maxEjectionPercent: 50 } } | ingress.edges.api.attemptTimeout: it is the application's
          .ingress.edges.api={ mesh: true, timeout: 1s, outlierDetection: { maxEjectionPercent: 50 } }; faults=[{ at: 1s, pause: { target: api-1 } }] | ingress.edges.api.timeout: it is the application's
          .services.api.edges.db={ timeout: 1s, mesh: { timeout: 2s } } | services.api.edges.db.mesh.timeout has no effect: it needs a value of at most 1s
          .services.api.edges.db.mesh.retries.retryOn=refused-stream | services.api.edges.db.mesh.retries.retryOn has no effect
          .ingress.edges.api.outlierDetection=true; .services.api.autoscaler={ minReplicas: 2, maxReplicas: 12, busyThreads: 2 } | ingress.edges.api.outlierDetection.maxEjectionPercent: 10 % of 2 pods is less than one, so none is ejected while
          .ingress.edges.api.keepAlive=true | ingress.edges.api.keepAlive has no effect: it needs ingress.via: kube-proxy
          .ingress.via=kube-proxy; .ingress.edges.api.outlierDetection.maxEjectionPercent=50 | ingress.edges.api: with mesh or outlierDetection, the ingress watches the endpoints itself
          .services.db.strategy.canary={ trafficRouting: true, steps: [{ setWeight: 10 }] }; .services.api.edges.db.http2=true | services.api.edges.db.http2 has no effect: it needs a callee without trafficRouting
          .services.next={}; .services.next.strategy.canary={ trafficRouting: true, steps: [{ setWeight: 10 }] }; .routes.db.backends=[db, next] | services.next.strategy.canary.trafficRouting: the calls to the route db ignore
          .services.next={}; .routes.db.weights={ db: 9, next: 1 }; .services.api.edges.db.connections=5 | services.api.edges.db: each weighted service or version has its own pool
          .services.db.statefulSet=true; faults=[{ at: 1s, for: 9s, rollout: { target: db, crashAfter: 1s } }] | a rollback deletes the unready pods of db
          .cluster.autoscaler=true; network.zones=[a, b]; faults=[{ at: 1s, crash: { target: a } }] | the autoscaler never requests a host of a zone that is down
          .services.api.edges.db.mesh=true; faults=[{ at: 1s, pause: { target: db } }] | services.api.edges.db.timeout: the edge gives up after 15s
          .routes.other.backends=[db] | routes.other
          .services.db={ statefulSet: true, progressDeadlineSeconds: 9 } | services.db.progressDeadlineSeconds has no effect: it needs a Deployment
          .cluster.autoscaler.minNodes=3 | cluster.autoscaler.minNodes has no effect: it needs system.nodes
          faults=[{ at: 1s, stop: { target: h1 } }] | stop terminates a host's pods gracefully
          faults=[{ at: 1s, stop: { target: { random: 1 } } }] | stop terminates a host's pods gracefully
          faults=[{ at: 1s, rollingRestart: { target: hosts, down: 1s, every: 1s } }] | stop terminates a host's pods gracefully
          faults=[{ at: 1s, rollingRestart: { target: h1, down: 1s, every: 1s } }] | stop terminates a host's pods gracefully
          .cluster.autoscaler=true; network.zones=[a, b]; faults=[{ at: 1s, rollingRestart: { target: a, batch: 99, by: crash, down: 1s, every: 1s } }] | the autoscaler never requests a host
          .cluster.autoscaler=true; faults=[{ at: 1s, crash: { target: h3 } }] | cluster: a fault hits h3, which has no pods until the autoscaler adds it
          .services.db.cache=true | services.db.cache has no effect: it needs wait or calls in an endpoint of this service
          .services.api.cache={ hitRate: 0%, ttl: 1s } | services.api.cache.ttl has no effect: it needs a hitRate above 0%
          .services.db.database={ maxConnections: unlimited, idleTimeout: 1s } | services.db.database.idleTimeout has no effect: it needs a limit on maxConnections
          .services.db.database.failover=5s | services.db.database.failover has no effect: it needs a standby
          .services.db={ threads: unlimited, queue: 5 } | services.db.queue has no effect: it needs a limit on threads
          .services.api.endpoints.put={ cpu: 2ms }; .ingress.routes={ api/get: 100% } | services.api.endpoints.put.cpu has no effect: it needs a route, a call or a probe that leads to api/put
          .services.log={ threads: 2 }; .ingress.routes={ api: 100% } | services.log.threads has no effect: it needs a route, a call or a probe that leads to log
          .services.db.resources={ requests: { cpu: 1 }, limits: { cpu: 500 } } | services.db.resources.limits.cpu has no effect: it needs a value below the cluster.hostCpu of 4; did you mean 500m?
          .services.db.resources={ requests: { memory: 1Gi }, limits: { memory: 2Gi } } | services.db.resources.limits.memory has no effect
          .services.db.resources.requests.memory=512m | services.db.resources: a pod requests only 1 B of memory; write mebibytes as in 512Mi
          .services.db.strategy={ type: Recreate, rollingUpdate: { maxSurge: 1 } } | services.db.strategy.rollingUpdate.maxSurge has no effect: it needs type: RollingUpdate
          .services.db.autoscaler={ maxReplicas: 1, busyThreads: 2 } | services.db.autoscaler.busyThreads has no effect: it needs maxReplicas above minReplicas
          .services.db={ replicas: 0, autoscaler: { maxReplicas: 2, busyThreads: 2 } } | services.db.autoscaler has no effect: it needs replicas above 0
          .services.db.autoscaler={ maxReplicas: 2, busyThreads: 2, behavior: { scaleDown: { selectPolicy: Disabled, stabilizationWindowSeconds: 9 } } } | services.db.autoscaler.behavior.scaleDown.stabilizationWindowSeconds has no effect: it needs selectPolicy: Max or Min
          .services.api.topologySpreadConstraints=[{ maxSkew: 1 }] | services.api.topologySpreadConstraints: all hosts are in one zone, so spreading over zones has no effect; set network.zones
          .services.db.podAntiAffinity=topology.kubernetes.io/zone | services.db.podAntiAffinity: all hosts are in one zone, so no second pod can run
          .services.api.podAntiAffinity=topology.kubernetes.io/zone | services.api.podAntiAffinity: it allows one pod in each zone, so at most 1 of 2 pods can run
          .services.api.resources.requests.cpu=3; system.nodes=1 | services.api.replicas: 1 of 2 pods fit on none of the 1 hosts
          .services.api.endpoints.get.cpu=5m | services.api.endpoints.get.cpu: each request takes 5 minutes of CPU time
          .services.api.edges.db.budget=true | services.api.edges.db.budget has no effect: it needs retries or hedging of several attempts
          .services.api.edges.db.retries={ attempts: 1, jitter: none } | services.api.edges.db.retries.jitter has no effect: it needs attempts above 1
          .services.api.edges.db={ timeout: 1s, attemptTimeout: 1s } | services.api.edges.db.attemptTimeout has no effect: it needs a value below the deadline of 1s
          .services.api.edges.db.timeout=1s; .services.api.endpoints.get.calls=[{ call: db, timeout: 2s }] | services.api.edges.db.timeout has no effect: it needs a call without a timeout of its own
          .services.api.edges.db.policy=p2c; .services.db.database=true | services.api.edges.db.policy has no effect: it needs several pods to pick from
          .services.api.edges.db.deadlineMargin=5ms | services.api.edges.db.deadlineMargin has no effect: it needs propagateDeadline: true
          .ingress.edges.api.timeout=5s | ingress.edges.api.timeout has no effect: it needs a value below the workload.timeout of 2s
          .ingress.edges.api.hedging.after=3s | ingress.edges.api.hedging.after has no effect: it needs a value below the deadline of 2s
          .monitoring.slo=90% | monitoring.slo: with so low an objective, even a total outage cannot fire the alert slo/FastBurn
          .monitoring.alerts.A.window=1m | monitoring.alerts.A.window: a window shorter than two scrape intervals
          .monitoring.alerts.A={ metric: targets-down, window: 9m } | monitoring.alerts.A.window has no effect: it needs metric: error-ratio or slow-ratio
          .monitoring={ scrape_interval: 5s, alerts: { A: { metric: unavailable-replicas, service: db } } } | monitoring.scrape_interval has no effect: it needs an slo
          imported.leftOut=[a, b, c, d, e] | the real system can behave differently, because the import left out a; b; c; and 2 more
          system.serviceTime=1ms | services: system.serviceTime delays only the kubelets
          faults=[{ at: 1s, rollout: { target: db, neverReady: true } }] | services.db: it has no readinessProbe, so neverReady has no effect
          .services.db.autoscaler={ minReplicas: 2, maxReplicas: 4, busyThreads: 2 } | services.db.replicas: the run starts with 1 pod, not with minReplicas; from its first check, within 15 s, the autoscaler keeps 2 to 4 pods
          .services.db={ replicas: 5, autoscaler: { maxReplicas: 4, busyThreads: 2 } } | services.db.replicas: the run starts with 5 pods, not with maxReplicas
          faults=[{ at: 1s, kill: { target: api-3 } }] | services.api.replicas: a fault names api-3, but the service has 2 pods and nothing creates another
          """)
  void oneWarningSaysWhatIsNeeded(String overrides, String warning) {
    assertThat(Scenarios.settingWarnings(load(SCENARIO, overrides)))
        .singleElement()
        .asString()
        .startsWith(warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".services.db={ cache: true, endpoints: { get: { wait: 5ms } } }",
        ".ingress.edges.api.timeout=10m; workload.timeout=5m",
        "network.zones=[a, b]; faults=[{ at: 1s, crash: { target: a } }]",
        ".cluster.autoscaler=true; network.zones=[a, b]; faults=[{ at: 1s, rollingRestart: { target: a, by: crash, down: 1s, every: 1s } }]",
        ".ingress.edges.api.retries=true; network.zones=[a, b]; faults=[{ at: 1s, crash: { target: h1 } }]",
        ".services.api.topologySpreadConstraints=[{ maxSkew: 1 }]; network.zones=[a, b]",
        ".services.api.podAntiAffinity=topology.kubernetes.io/zone; network.zones=[a, b]",
        ".services.api.endpoints.ping={ cpu: 2ms }; .services.api.livenessProbe.endpoint=ping",
        ".services.api.edges.db={ timeout: 1s, attemptTimeout: 1s }; .services.api.endpoints.get.calls=[db, { call: db, timeout: 2s }]",
        ".services.api.edges.db={ timeout: 30s, http2: { keepaliveTime: 10s } }",
        ".services.api.edges.db={ timeout: 2m, attemptTimeout: 5s, http2: { keepaliveTime: 10s } }",
        ".services.api.edges.db={ timeout: 30m, http2: { keepaliveTime: 5m } }",
        ".monitoring.slo=99%",
        ".services.db.statefulSet=true; faults=[{ at: 1s, for: 9s, rollout: { target: db } }]",
        ".services.api.edges.db={ mesh: true, timeout: 15s }; faults=[{ at: 1s, pause: { target: db } }]",
        "faults=[{ at: 1s, stop: { target: api-1 } }]",
        "imported.leftOut=[]",
        ".services.db={ onStart: boot, endpoints: { boot: { cpu: 60s } } }",
        "faults=[{ at: 1s, kill: { target: api-2 } }]",
        "faults=[{ at: 1s, rollout: { target: api } }, { at: 5s, kill: { target: api-3 } }]",
        "faults=[{ at: 1s, drain: { target: h1 } }, { at: 5s, kill: { target: api-3 } }]",
        "faults=[{ at: 1s, kill: { target: api-3 } }]; .services.api.autoscaler={ maxReplicas: 4, busyThreads: 2 }"
      })
  void aSettingThatAppliesGetsNone(String overrides) {
    assertThat(Scenarios.settingWarnings(load(SCENARIO, overrides))).isEmpty();
  }

  @Test
  void theDefaultsInAFileThatListsEveryKeyGetNone() {
    Scenario scenario =
        load(SCENARIO, ".services.db.database=true; .services.api.edges.db.timeout=1s");
    String effective = new ScenarioWriter(PROTOCOLS).print(scenario, Optional.empty());

    assertThat(effective).contains("deadlineMargin", "failover");
    assertThat(Scenarios.settingWarnings(load(effective, "seed=1"))).isEmpty();
    assertThat(Scenarios.settingWarnings(load(effective, ".services.db.database.failover=9s")))
        .hasSize(1);
  }

  @Test
  void cachedImagesGetAWarningOnlyIfTheRegistryFails() {
    String faults =
        "faults=[{ at: 2s, crash: { target: h1 } }, { at: 1s, for: 5s, crash: { target: ";

    assertThat(Scenarios.settingDiagnostics(load(SCENARIO, faults + "image-registry } }]")))
        .singleElement()
        .matches(ServicesDiagnostics.CACHED_IMAGES::matches);
    assertThat(Scenarios.settingDiagnostics(load(SCENARIO, faults + "h2 } }]"))).isEmpty();
  }
}
