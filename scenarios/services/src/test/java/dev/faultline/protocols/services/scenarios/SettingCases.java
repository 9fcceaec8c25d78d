package dev.faultline.protocols.services.scenarios;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** For each setting of {@code services}, a situation in which it applies and another value. */
final class SettingCases {

  static final String SCENARIO =
      """
      duration: 6s
      recovery: false
      system:
        protocol: services
        nodes: 4
        config:
          services:
            api:
              replicas: 3
              endpoints:
                get: { cpu: 20ms, wait: 20ms, calls: [db, { parallel: [db] }] }
                slow: { wait: 2s }
            db: { replicas: 3 }
            audit: { endpoints: { get: { errors: 10% } } }
          ingress: { routes: { api/get: 100% } }
      network: { zones: [a, b], latency: 1ms }
      workload: { clients: 1, rate: 40/s, timeout: 5s, keys: { count: 4 } }
      """;

  /**
   * A change of one setting.
   *
   * @param situation overrides of the scenario; those that start with a dot are relative to the
   *     configuration
   * @param change an override that is relative to the configuration
   */
  record Case(List<String> situation, String change) {
    String path() {
      return change.substring(0, change.indexOf('='));
    }

    @Override
    public String toString() {
      return change;
    }
  }

  private static final String API = "services.api.";
  private static final String QUIET = "duration=70s; workload.rate=2/s; ";
  private static final String ROLLOUT = QUIET + "faults=[{ at: 1s, rollout: { target: api } }]; ";

  private SettingCases() {}

  static List<Case> all() {
    return Stream.of(
            processes(),
            calls("services.api.endpoints.get.calls[0]", ""),
            calls("services.api.endpoints.get.calls[1]", ".parallel[0]"),
            edges("services.api.edges.db", ".services.db.endpoints.default"),
            edges("ingress.edges.api", ".services.api.endpoints.get"),
            routing("services.api.edges.db", "db", "default"),
            routing("ingress.edges.api", "api", "get"),
            routes(),
            workloadKinds(),
            clusterAutoscaler(),
            probes(),
            deployments(),
            autoscalers(),
            cluster(),
            monitoring())
        .flatMap(cases -> cases)
        .toList();
  }

  /** Returns a case for each change; both lists are separated by semicolons. */
  private static Stream<Case> in(String situation, String prefix, String changes) {
    Pattern separator = Pattern.compile("; ");
    List<String> overrides =
        separator.splitAsStream(situation).filter(each -> !each.isEmpty()).toList();
    return separator.splitAsStream(changes).map(change -> new Case(overrides, prefix + change));
  }

  private static Stream<Case> processes() {
    String database = ".services.db={ replicas: 2, database: { maxConnections: 2 } }; ";
    return Stream.of(
            in("", "", "ingress.routes={ api/get: 50%, audit: 50% }"),
            in("", API, "replicas=1; threads=1; parallelism=1; resources.limits.cpu=100m"),
            in("", API + "endpoints.get.", "cpu=1ms; errors=50%; wait=1ms"),
            in(".services.api.threads=1", API, "queue=0"),
            in(
                ".services.api.cache.ttl=100ms",
                API + "cache.",
                "hitRate=10%; ttl=1s; coalescing=true"),
            in(database, "services.db.database.", "maxConnections=9; idleTimeout=10ms"),
            in(
                database + "faults=[{ at: 1s, kill: { target: db-1 } }]",
                "services.db.database.",
                "failover=2s"))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> calls(String step, String inStep) {
    String call = "{ call: db }";
    return in(
        "."
            + step
            + "="
            + (inStep.isEmpty() ? call : "{ parallel: [" + call + "] }")
            + "; .services.db.endpoints.default.errors=30%",
        step + inStep + ".",
        "call=audit; times=2; probability=50%; optional=true; fallback=audit; timeout=1ms");
  }

  private static Stream<Case> edges(String edge, String callee) {
    String flaky = callee + ".errors=40%; " + callee + ".wait=1ms..200ms; ." + edge;
    String prefix = edge + ".";
    return Stream.of(
            in(
                flaky
                    + ".timeout=150ms; .services.api.threads=3; .services.db.threads=1; .ingress.via=kube-proxy",
                prefix,
                "policy=round-robin; timeout=1s; connections=1; keepAlive=true; attemptTimeout=50ms; propagateDeadline=true"),
            in(
                flaky + "={ timeout: 150ms, propagateDeadline: true }",
                prefix,
                "deadlineMargin=50ms"),
            in(
                flaky + "={ policy: p2c, retries: true }",
                prefix + "retries.",
                "attempts=2; on=[timeout]; backoff=1s; jitter=none; maxConcurrent=1; host=any"),
            in(flaky + ".hedging=true", prefix + "hedging.", "attempts=3; after=10ms"),
            in(
                flaky + "={ retries: true, budget: { reserve: 1 } }",
                prefix + "budget.",
                "share=50%; reserve=20; window=100ms"),
            in(
                flaky + "={ retries: true, throttle: true }",
                prefix + "throttle.",
                "maxTokens=100; tokenRatio=5"),
            in(
                flaky + ".breaker={ window: 4, openFor: 100ms, trials: 1 }",
                prefix + "breaker.",
                "threshold=100%; window=20; openFor=1s; trials=3"))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> routing(String edge, String callee, String endpoint) {
    String prefix = edge + ".";
    String hang = "faults=[{ at: 1s, pause: { target: " + callee + " } }]; ";
    String flaky = ".services." + callee + ".endpoints." + endpoint + ".errors=60%; ." + edge;
    return Stream.of(
            in(
                ".services.api.endpoints.get.calls=[db]; workload.clients=4; .services."
                    + callee
                    + ".database={ maxConnections: 20 }",
                prefix,
                "minConnections=20"),
            in(
                ".ingress.via=kube-proxy; .services."
                    + callee
                    + ".threads=1; ."
                    + edge
                    + ".http2=true",
                prefix + "http2.",
                "maxConnectionAge=1s"),
            in(
                "duration=20s; workload.rate=5/s; .ingress.via=kube-proxy; faults=[{ at: 1s, rollout: { target: "
                    + callee
                    + " } }]; .services."
                    + callee
                    + ".statefulSet=true; ."
                    + edge
                    + "={ policy: round-robin, http2: {} }",
                prefix + "http2.",
                "minResolutionInterval=0s"),
            in(
                "duration=20s; workload.rate=5/s; .ingress.via=kube-proxy; "
                    + hang
                    + "."
                    + edge
                    + ".http2={ keepaliveTime: 10s, keepaliveTimeout: 1s }",
                prefix + "http2.",
                "keepaliveTime=13s; keepaliveTimeout=4s"),
            in(
                flaky + ".mesh.retries.retryOn=5xx",
                prefix + "mesh.",
                "policy=round-robin; timeout=1ms; retries.attempts=1; retries.perTryTimeout=1ms; retries.retryOn=reset; retries.backoff=1s"),
            in(
                "faults=[{ at: 1s, crash: { target: b } }]; ." + edge + ".mesh=true",
                prefix + "mesh.",
                "connectTimeout=100ms"),
            in(
                flaky + "={ mesh: true, outlierDetection: true }",
                prefix + "mesh.",
                "localityLb=false"),
            in(
                flaky
                    + ".outlierDetection={ consecutive5xxErrors: 2, interval: 1s, baseEjectionTime: 1s, maxEjectionPercent: 100 }",
                prefix + "outlierDetection.",
                "consecutive5xxErrors=4; interval=3s; baseEjectionTime=3s; maxEjectionPercent=40; minHealthPercent=90"),
            in(
                hang
                    + "."
                    + edge
                    + "={ timeout: 100ms, outlierDetection: { consecutive5xxErrors: 0, maxEjectionPercent: 100 } }",
                prefix + "outlierDetection.",
                "consecutiveGatewayErrors=1"))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> routes() {
    return Stream.of(
            in(".routes.db.backends=[db]", "routes.db.", "backends=[db, audit]"),
            in(".routes.db.weights={ db: 1 }", "routes.db.", "weights={ db: 1, audit: 1 }"),
            in(
                ".ingress.edges.api.retries=true; faults=[{ at: 0s, errors: { target: api-1 } }]",
                "ingress.",
                "via=kube-proxy"))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> workloadKinds() {
    String drain = QUIET + "faults=[{ at: 1s, drain: { target: [h1, h2, h3] } }]; ";
    return Stream.of(
            in(drain + ".services.api.statefulSet=true", API + "statefulSet.", "volume=none"),
            in(
                drain + ".services.api.statefulSet.volume=none",
                API + "statefulSet.",
                "podManagementPolicy=Parallel"),
            in(
                ROLLOUT
                    + ".services.api.strategy.canary.steps=[{ setWeight: 10 }, { pause: { duration: 5s } }]",
                API + "strategy.canary.",
                "trafficRouting=true; steps[0].setWeight=90; steps[1].pause.duration=20s"),
            in(
                ROLLOUT
                    + ".services.api.replicas=1; .services.api.podAntiAffinityTerms=[{ topologyKey: kubernetes.io/hostname, services: [api, audit] }]",
                API + "podAntiAffinityTerms[0].",
                "topologyKey=topology.kubernetes.io/zone; services=[db]"))
        .flatMap(cases -> cases);
  }

  /** The rollout needs a second host, and leaves the first one unneeded. */
  private static Stream<Case> clusterAutoscaler() {
    String settings =
        "provisioningTime: 5s, scanInterval: 2s, scaleDownUnneededTime: 5s, scaleDownDelayAfterAdd: 0s";
    return in(
        ROLLOUT
            + ".services.api.replicas=1; .services.api.resources.requests.cpu=3; .cluster.autoscaler={ "
            + settings
            + " }",
        "cluster.autoscaler.",
        "minNodes=2; provisioningTime=20s; scanInterval=20s; scaleDownEnabled=false; scaleDownUnneededTime=20s; scaleDownDelayAfterAdd=40s; scaleDownUtilizationThreshold=0%");
  }

  /** A probe of the slow endpoint times out. Only readiness shows when a probe succeeds. */
  private static Stream<Case> probes() {
    return Stream.of("startupProbe", "readinessProbe", "livenessProbe")
        .flatMap(probe -> {
          String prefix = API + probe + ".";
          String passing = ROLLOUT + "." + prefix + "periodSeconds=2";
          String failing = passing + "; ." + prefix + "endpoint=slow";
          return Stream.of(
                  in(passing, prefix, "endpoint=slow"),
                  in(failing, prefix, "periodSeconds=5; timeoutSeconds=3; failureThreshold=1"),
                  probe.equals("readinessProbe")
                      ? in(passing, prefix, "initialDelaySeconds=9; successThreshold=3")
                      : in(failing, prefix, "initialDelaySeconds=9"))
              .flatMap(cases -> cases);
        });
  }

  private static Stream<Case> deployments() {
    String drain =
        QUIET + "faults=[{ at: 1s, drain: { target: a } }]; .services.api.disruptionBudget=";
    return Stream.of(
            in(
                ROLLOUT + ".services.api.readinessProbe.periodSeconds=1",
                API,
                "startupTime=5s; onStart=slow; onSigterm=ignore; preStop=5s; minReadySeconds=5; strategy.type=Recreate; "
                    + "strategy.rollingUpdate.maxSurge=3; strategy.rollingUpdate.maxUnavailable=2"),
            in(ROLLOUT + ".services.api.onSigterm=ignore", API, "terminationGracePeriodSeconds=1"),
            in(
                ROLLOUT
                    + ".services.api={ startupTime: 9s, readinessProbe: true, endpoints: { get: {} } }",
                API,
                "progressDeadlineSeconds=2"),
            in(
                ROLLOUT,
                API,
                "resources.requests.cpu=3; resources.requests.memory=15Gi; resources.limits.memory=15Gi"),
            in(
                ROLLOUT + ".services.api.replicas=2",
                API,
                "podAntiAffinity=topology.kubernetes.io/zone"),
            in(
                QUIET
                    + "faults=[{ at: 1s, drain: { target: a } }]; .services.api.topologySpreadConstraints=[{ maxSkew: 1 }]",
                API + "topologySpreadConstraints[0].",
                "maxSkew=3; topologyKey=kubernetes.io/hostname; whenUnsatisfiable=ScheduleAnyway"),
            in(
                QUIET + "faults=[{ at: 1s, for: 0s, kill: { target: api-1 } }]",
                API,
                "imagePullPolicy=Always"),
            in(QUIET + "faults=[{ at: 1s, crash: { target: a } }]", API, "tolerationSeconds=0"),
            in(drain + "{ minAvailable: 3 }", API, "disruptionBudget.minAvailable=1"),
            in(drain + "{ maxUnavailable: 0 }", API, "disruptionBudget.maxUnavailable=1"))
        .flatMap(cases -> cases);
  }

  /** The load needs about four pods: one is too few, and twelve are too many. */
  private static Stream<Case> autoscalers() {
    String scaled =
        "duration=100s; workload.rate=5/s; .services.api.resources.requests.cpu=50m; "
            + ".services.api.autoscaler={ maxReplicas: 12, cpuUtilization: 50 }; ";
    String rules =
        "={ stabilizationWindowSeconds: 0, policies: [{ type: Pods, value: 1, periodSeconds: 15 }] }";
    String changes =
        "stabilizationWindowSeconds=60; selectPolicy=Disabled; policies[0].type=Percent; policies[0].value=3; policies[0].periodSeconds=60";
    String behavior = API + "autoscaler.behavior.";
    return Stream.of(
            in(
                scaled,
                API + "autoscaler.",
                "minReplicas=8; maxReplicas=3; cpuUtilization=20; busyThreads=0.01"),
            in(
                scaled
                    + ".services.api.replicas=1; ."
                    + behavior
                    + "scaleUp"
                    + rules
                    + "; ."
                    + behavior
                    + "scaleUp.policies[0].value=2",
                behavior + "scaleUp.",
                changes),
            in(
                scaled
                    + ".services.api.replicas=12; ."
                    + behavior
                    + "scaleDown"
                    + rules
                    + "; ."
                    + behavior
                    + "scaleDown.policies[0].value=2",
                behavior + "scaleDown.",
                changes))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> cluster() {
    return Stream.of(
            in(
                ROLLOUT
                    + "system.nodes=3; .services.api.resources.requests={ cpu: 1, memory: 1Gi }",
                "cluster.",
                "hostCpu=1; hostMemory=1Gi; endpointPropagation=9s; watchDelay=1s; imagePullTime=9s"),
            in(ROLLOUT + ".services.db.replicas=4", "cluster.", "maxPods=2"),
            in(ROLLOUT + "system.nodes=3", "ingress.", "registrationDelay=9s"),
            in(
                QUIET + "faults=[{ at: 1s, crash: { target: a } }]",
                "cluster.",
                "nodeMonitorGracePeriod=20s"))
        .flatMap(cases -> cases);
  }

  private static Stream<Case> monitoring() {
    String monitored =
        "duration=100s; workload.rate=2/s; faults=[{ at: 20s, for: 20s, errors: { target: api } }]; "
            + ".monitoring={ scrape_interval: 5s, evaluation_interval: 5s }; ";
    String alert = monitored + ".monitoring.alerts.A=";
    return Stream.of(
            in(
                monitored + ".monitoring.slo.objective=99.99%",
                "monitoring.slo.",
                "objective=99%; service=db; latency=1ms"),
            in(
                alert + "{ window: 20s }",
                "monitoring.",
                "scrape_interval=10s; scrape_timeout=1ms; evaluation_interval=30s"),
            in(
                alert + "{ window: 20s }",
                "monitoring.alerts.A.",
                "shortWindow=10s; service=db; above=60%; window=40s; for=10s; keep_firing_for=20s; severity=ticket"),
            in(alert + "{}", "monitoring.alerts.A.", "metric=targets-down"),
            in(
                alert + "{ metric: slow-ratio, slowerThan: 1s }",
                "monitoring.alerts.A.",
                "slowerThan=1ms"))
        .flatMap(cases -> cases);
  }
}
