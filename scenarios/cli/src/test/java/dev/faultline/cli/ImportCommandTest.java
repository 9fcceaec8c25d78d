package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code faultline import}: the scenario says what the input says, and it runs. */
@Tag("system")
class ImportCommandTest extends ImportFixture {
  @Test
  void settingsAreTranslatedAndTheScenarioPasses() {
    String scenario = imported(SHOP);

    assertThat(scenario)
        .contains(
            "replicas: 3\n",
            "resources: { requests: { cpu: 600m, memory: 1Gi }, limits: { cpu: 1100m } }",
            "readinessProbe: { periodSeconds: 5 }",
            "preStop: 7s",
            "strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }",
            "autoscaler: { minReplicas: 3, maxReplicas: 9, cpuUtilization: 60,",
            "scaleDown: { stabilizationWindowSeconds: 300, selectPolicy: Min,",
            "# renamed from StatefulSet monitoring",
            "web/default: 100%",
            "- monitoring-svc # guess: named in STORE");
    assertThat(scenario)
        .containsOnlyOnce("disruptionBudget: { minAvailable: 50% }")
        .containsOnlyOnce("imagePullPolicy: Always");
    assertPasses(scenario);
  }

  @Test
  void theHelpSaysHowToGiveANamespace() {
    assertThat(shell.run("import", "kubernetes", "--help").out()).contains("NAMESPACE=PATH");
    assertThat(shell.run("import", "traces", "--help").out()).contains("NAMESPACE=PATH");
  }

  @Test
  void whatIsNotSimulatedIsListed() {
    assertThat(
            imported(SHOP)
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("(# ignored: |# left out: |- ').*")))
        .containsExactlyInAnyOrder(
            "- 'CronJob backup?seed: 7' # pods without a Deployment or StatefulSet are not simulated",
            "# left out: Secret web: Secrets are not read",
            "- 'HorizontalPodAutoscaler web: spec.metrics[0]' # only CPU utilization adds pods",
            "- '1 address in MAIL_ADDR of web' # its host is not a workload of these manifests",
            "- 'web: priorityClassName'",
            "- 'web: containers[0].livenessProbe'",
            "- '1 address in HOOK of monitoring-svc' # a call to web would close a cycle",
            "- 'web: containers[1].resources.limits.memory'");
  }

  @Test
  void aRunNamesWhatIsLeftOutAndKeepsItsFingerprint() {
    String scenario = imported(SHOP);
    String with = run(scenario, "--set", "faults=[]", "--set", "duration=5s").out();
    String without =
        run(scenario, "--set", "faults=[]", "--set", "duration=5s", "--set", "imported=null").out();

    assertThat(with).contains("[services/not-imported]");
    assertThat(without).doesNotContain("not-imported");
    assertThat(with)
        .contains(
            without
                .lines()
                .filter(line -> line.contains("fingerprint"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*(fingerprint +\\w+).*", "$1"));
  }

  @Test
  void noSecretAndNoValueIsCopied() {
    assertThat(imported(SHOP)).doesNotContain("hunter", "private-mail", "postgres");
  }

  @Test
  void aSyntaxErrorDoesNotQuoteASecret() {
    for (String password : List.of("*hunter2", "!hunter2!x y")) {
      Answer answer =
          shell
              .typing("kind: Secret\nstringData:\n  p: " + password + "\n")
              .run("import", "kubernetes", "-");
      assertThat(answer.err()).contains(":3:6: not YAML").doesNotContain("hunter");
    }
    assertRefused("kind: Secret\ndata:\n\tp: x\n", "use spaces");
  }

  @Test
  void aBareWordIsACallOnlyUnderAKeyForAnAddress() {
    String db = workload("db", 1, "");
    assertThat(imported(db + workload("api", 1, "env: [{ name: DB_USER, value: db }]")))
        .doesNotContain("calls:");
    assertThat(imported(db + workload("api", 1, "env: [{ name: DB_HOST, value: db }]")))
        .contains("- db # guess", "api/default: 100%");
  }

  @Test
  void theImageOfADatabaseGivesItOnePrimary() {
    String scenario = imported(withImage("registry:5000/bitnami/postgresql:16@sha256:0a"));

    assertThat(scenario).contains("database: {} # guess: the image is postgresql");
    assertPasses(scenario);
    assertThat(imported(withImage("postgres/postgres-exporter:1"))).doesNotContain("database:");
  }

  @Test
  void theImageOfACacheGetsOnlyASuggestion() {
    assertThat(imported(withImage("redis")).lines().filter(line -> line.contains("cache:")))
        .singleElement()
        .asString()
        .contains("# guess: every redis pod");
  }

  @Test
  void aSlipOfTheUnitKeepsItsMeaningAndGetsAWarning() {
    String slips = "resources: { requests: { cpu: 500, memory: 512m }, limits: { memory: 1024 } }";
    Answer answer = importing(workload("api", 1, slips));
    assertThat(answer.err()).hasLineCount(3).startsWith("faultline: warning: standard input:7:");
    assertThat(answer.out())
        .contains(
            "requests: { cpu: 500, memory: 1 }",
            "# warning: requests.cpu: 500 of container main means 500 cores; did you mean 500m?",
            "# warning: requests.memory: 512m of container main means 512 thousandths of a byte",
            "# warning: limits.memory: 1024 of container main means 1024 bytes");
    String meant = "resources: { requests: { cpu: 16, memory: 1288490188800m } }";
    assertThat(imported(workload("api", 1, meant))).doesNotContain("warning");
  }

  @Test
  void requestsStartAtACallerWithoutAService() {
    String worker =
        workload("worker", 1, "env: [{ name: DB_HOST, value: db }]")
            .replaceFirst(".*kind: Service.*", "");

    assertThat(imported(worker + workload("db", 1, "")))
        .contains("worker/default: 100%")
        .doesNotContain("db/default", "gets no requests");
  }

  @Test
  void aWorkloadThatNoRequestReachesRunsWithoutAWarning() {
    String scenario =
        imported(
            SHOP
                + "---\n"
                + workload("batch", 1, "env: [{ name: WEB_ADDR, value: web }]")
                + withImage("postgres"));

    assertThat(scenario).contains("gets no requests", "#       - web # guess: named in WEB_ADDR");
    assertPasses(scenario);
  }

  @Test
  void whatTheImportAddsCausesNoWarning() {
    assertPasses(
        imported(
            SHOP.replace("selectPolicy: Min", "selectPolicy: Disabled")
                .replace("limits: { cpu: 1,", "limits: { cpu: 8,")));
  }

  @Test
  void anIpAddressIsListedWithoutItsValue() {
    String variables =
        "env: [{ name: DB_HOST, value: 10.0.0.1 }, { name: BIND_ADDR, value: 0.0.0.0 }]";
    assertThat(imported(workload("api", 1, variables)))
        .contains(
            "DB_HOST of api' # its host is not",
            "BIND_ADDR of api: it is an address of the workload")
        .doesNotContain("10.0.0.1");
  }

  @Test
  void anAutoscalerOfVersion1NeedsACpuRequest() {
    String autoscaler =
        """
        kind: HorizontalPodAutoscaler
        metadata: { name: api }
        spec: { scaleTargetRef: { kind: Deployment, name: api }, maxReplicas: 4, targetCPUUtilizationPercentage: 55 }
        """;
    assertThat(imported(workload("api", 1, "resources: { requests: { cpu: 1 } }") + autoscaler))
        .contains("maxReplicas: 4, cpuUtilization: 55");
    for (String containers : List.of("", "resources: { requests: { cpu: 1 } } }, { name: proxy")) {
      Answer answer = importing(workload("api", 1, containers) + autoscaler);
      assertThat(answer.err()).contains("unless every container requests CPU");
      assertThat(answer.out())
          .contains("left out: HorizontalPodAutoscaler api: Kubernetes cannot")
          .doesNotContain("autoscaler:");
    }
  }

  @Test
  void thePortOfARegistryIsNoTag() {
    assertThat(imported(workload("api", 1, "").replace("main:1", "registry:5000/api")))
        .contains("imagePullPolicy: Always");
    assertThat(imported(workload("api", 1, "").replace("main:1", "registry:5000/api:1")))
        .doesNotContain("imagePullPolicy");
  }

  @Test
  void anAutoscalerScalesOnlyInItsOwnNamespace() {
    String manifests =
        """
        kind: Deployment
        metadata: { name: api, namespace: shop }
        spec: { template: { spec: { containers: [{ name: api, resources: { requests: { cpu: 1 } } }] } } }
        ---
        kind: HorizontalPodAutoscaler
        metadata: { name: api, namespace: staging }
        spec: { scaleTargetRef: { kind: Deployment, name: api }, maxReplicas: 4 }
        """;
    assertThat(imported(manifests, "staging/api is left out")).doesNotContain("autoscaler:");
    assertThat(imported(manifests.replace("staging", "shop"))).contains("autoscaler:");
  }

  @Test
  void largePodsGetHostsThatHoldThem() {
    String scenario =
        imported(workload("api", 7, "resources: { requests: { cpu: 6, memory: 40Gi } }"));

    assertThat(scenario).contains("hostCpu: 12, hostMemory: 80Gi", "nodes: 24 ");
    assertPasses(scenario);
  }

  @Test
  void aServiceDoesNotTakeTheNameOfAPod() {
    assertThat(
            imported(
                workload("api", 2, "") + workload("api-2", 1, "") + workload("3d.view", 1, "")))
        .contains(" api-2-svc:\n", " svc-3d-view:\n");
  }

  @Test
  void addressesThatAllServicesShareDoNotMultiplyTheCalls() {
    StringBuilder addresses = new StringBuilder();
    StringBuilder manifests = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      addresses.append(" s").append(i).append("x:80");
    }
    for (int i = 0; i < 20; i++) {
      manifests.append(workload("s" + i + "x", 1, "args: ['" + addresses + "']"));
    }
    assertThat(imported(manifests.toString()))
        .contains("would exceed 100 calls for one request")
        .doesNotContain("gets no requests");
  }

  @Test
  void whatAnApiServerAddsIsNeitherImportedNorCopied() {
    String scenario =
        imported(
            """
            kind: List
            items:
            - kind: StatefulSetList
              items:
              - metadata:
                  name: db
                  namespace: shop
                  annotations: { kubectl.kubernetes.io/last-applied-configuration: '{"password":"hunter2"}' }
                  managedFields: [{ fieldsV1: { "f:spec": { ".": {} } } }]
                spec:
                  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
                  template:
                    metadata: { creationTimestamp: null, labels: { app: db } }
                    spec:
                      hostIPC: false
                      schedulerName: default-scheduler
                      containers: [{ name: db, image: "db:1", resources: {}, ports: [{ containerPort: 80 }] }]
                status: { replicas: 1 }
            - { kind: Pod, metadata: { name: db-0, ownerReferences: [{ kind: StatefulSet }] } }
            - { kind: Pod, metadata: { name: check, annotations: { helm.sh/hook: test } } }
            - { kind: Service, metadata: { name: kubernetes, namespace: default } }
            """);

    assertThat(scenario)
        .contains("4 objects: 1 imported, 3 left out")
        .doesNotContain("ignored", "hunter");
    assertPasses(scenario);
  }

  @Test
  void routesExposeTheirBackendsAndListWhatIsNotSimulated() {
    String routes =
        """
        kind: Ingress
        metadata: { name: a, annotations: { nginx.ingress.kubernetes.io/proxy-read-timeout: hunter2 } }
        spec: { rules: [{ host: a, http: { paths: [{ path: /, backend: { service: { name: a } } }] } }] }
        ---
        kind: HTTPRoute
        metadata: { name: b }
        spec: { parentRefs: [{ name: g }], rules: [{ backendRefs: [{ name: b }], timeouts: { request: 1s } }] }
        """;

    assertThat(
            imported(
                workload("a", 1, "") + workload("b", 1, "") + workload("z", 1, "") + routes,
                "proxy-read-timeout"))
        .contains(
            "a/default: 50%",
            "b/default: 50%",
            "Ingress a: the annotation nginx.ingress.kubernetes.io/proxy-read-timeout",
            "edges: { b: { timeout: 1s } }")
        .doesNotContain("Ingress a\n", "hunter");
  }

  @Test
  void sidecarsHostPortsAndLongerHooksAreNoticed() {
    String manifests =
        """
        { kind: Namespace, metadata: { name: shop, labels: { istio-injection: enabled } } }
        ---
        kind: Deployment
        metadata: { name: api, namespace: shop }
        spec:
          template:
            metadata: { annotations: { kubectl.kubernetes.io/default-container: app } }
            spec:
              initContainers:
              - { name: migrate, resources: { requests: { cpu: 50m } } }
              - { name: proxy, restartPolicy: Always, resources: { requests: { cpu: 100m } } }
              containers:
              - { name: logs, ports: [{ containerPort: 80, hostPort: 80 }] }
              - name: app
                resources: { requests: { cpu: 200m } }
                lifecycle: { preStop: { exec: { command: [sh, -c, "sleep 9 && nginx -s quit"] } } }
        """;

    assertThat(imported(manifests))
        .contains(
            "requests: { cpu: 300m }",
            "preStop: 9s",
            "after the sleep of preStop",
            ": initContainers[0]'\n",
            ": containers[0].ports",
            "its sidecar needs no resources")
        .doesNotContain("initContainers[1]");
  }

  @Test
  void addressesAreFoundInTheirUsualForms() {
    String db = workload("db", 1, "");
    for (String container :
        List.of(
            "command: [app, --db-host, db]",
            "env: [{ name: A, value: 'http://db/users/ann@example.org' }]",
            "env: [{ name: A, value: 'http://me:hunter@db:80?ann@example.org' }]",
            "env: [{ name: A, value: 'postgres://me:hunter/hunter@hunter@db/x' }]",
            "env: [{ name: N, value: db }, { name: A, value: 'http://$(N):80' }]",
            "env: [{ name: A, value: 'dns:///db.shop:80' }]",
            "env: [{ name: A, value: 'db-0.db.shop.svc.cluster.local' }]",
            "env: [{ name: A, value: 'dns://192.0.2.53:53/db.shop:80' }]",
            "env: [{ name: A, value: 'dns:db:80' }]",
            "env: [{ name: A, value: 'dns+db.shop:80' }]",
            "args: ['--endpoint=dnssrv+_grpc._tcp.db.shop:80']",
            "args: ['--store=dnssrvnoa+_grpc._tcp.db.shop.svc.cluster.local.']",
            "args: ['--peers=dnssrvnoa+http://_web._tcp.db.shop/api']",
            "env: [{ name: A, value: 'dnssrv+db' }]",
            "env: [{ name: A, value: '_grpc._tcp.db' }]",
            "env: [{ name: A, value: 'mongodb+srv://me:hunter@db.shop.svc.cluster.local/x' }]",
            "env: [{ name: A, value: 'db-0.db.shop.svc' }]",
            "env: [{ name: A, value: 'db.svc' }, { name: B, value: 'unix:///run/x' }]",
            "env: [{ name: DB_URL, value: 'jdbc:postgresql://db/x?schema=public' }]",
            "env: [{ name: A, value: 'db:1' }, { name: LOG_HOSTNAME, value: 'false' }]",
            "args: [\"db:1\\n# see https://example.com\"]")) {
      assertThat(imported(db + workload("api", 1, container)))
          .as(container)
          .contains("- db # guess")
          .doesNotContain("its host", "hunter");
    }
  }

  @Test
  void anAddressThatLeadsNowhereIsListed() {
    for (String address :
        List.of("dnssrv+_grpc._tcp.gone.shop", "dns+my_db:80", "other+db.shop:80", "my_db:80")) {
      assertThat(imported(workload("api", 1, "args: ['--endpoint=" + address + "']")))
          .as(address)
          .contains("args of api", "its host is");
    }
  }

  @Test
  void ofRepeatedObjectsTheLastCounts() {
    String once = workload("api", 2, "");
    Answer same = shell.run("import", "kubernetes", shell.write("a.yaml", once + once).toString());
    Answer changed =
        shell.run(
            "import",
            "kubernetes",
            shell.write("b.yaml", once + workload("api", 7, "")).toString());

    assertThat(same.out()).contains("replicas: 2");
    assertThat(same.err()).doesNotContain("left out");
    assertThat(changed.out()).contains("replicas: 7");
    assertThat(changed.err()).contains("Deployment", "api is left out", "replaces it");
  }

  @Test
  void theFirstRunLosesAZoneThatHasRequests() {
    // The idle pods are larger, and so are placed first.
    String idle = workload("idle", 1, "resources: { requests: { cpu: 1 } }");
    String web =
        workload("web", 1, "").replace("spec: { selector", "spec: { type: NodePort, selector");

    for (String manifests : List.of(web, idle + web)) {
      Answer run = run(imported(manifests), "--set", "workload.rate=2/s");
      assertThat(run.code()).isEqualTo(1);
      assertThat(run.out()).contains("availability", "web-1");
    }
  }

  @Test
  void everyFileOfAFolderIsReadOrNamed() {
    shell.write("API.YAML", workload("api", 1, ""));
    shell.write("notes.txt", "");

    assertThat(shell.run("import", "kubernetes", folder.toString()).out())
        .contains("api/default: 100%")
        .containsPattern("# ignored: entries of folders .*notes.txt");
  }

  @Test
  void aFailedImportLeavesNoFile() {
    Path file = folder.resolve("out").resolve("shop.yaml");

    Answer answer =
        shell
            .typing(workload("api", 20_000, ""))
            .run("import", "kubernetes", "-", "-o", file.toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void aKustomizationGetsAWarning() {
    shell.write("shop.yaml", SHOP);
    shell.write("kustomization.yaml", "resources: [shop.yaml]");

    assertThat(shell.run("import", "kubernetes", folder.toString()).err())
        .contains("kustomization is not applied");
  }

  @Test
  void aFolderIsWrittenToANewFileOnly() {
    shell.write("shop.yaml", SHOP);
    Path file = folder.resolve("out.yaml");

    assertThat(shell.run("import", "kubernetes", folder.toString(), "-o", file.toString()).code())
        .isZero();
    assertThat(Shell.read(file).replaceFirst("# ignored: entries of folders.*\n", ""))
        .isEqualTo(imported(SHOP));
    assertThat(shell.run("import", "kubernetes", folder.toString(), "-o", file.toString()).err())
        .contains("already exists");
  }

  @Test
  void badInputGetsOneLineWithItsPlace() {
    assertRefused(
        "kind: Deployment\nspec:\n  replicas: {{ .Values.replicas }}\n",
        ":3:13: this manifest is still a template");
    assertRefused(
        "{{- if .Values.on }}\nkind: Deployment\n", ":1:1: this manifest is still a template");
    assertRefused(
        workload("'{{ .Release.Name }}'", 1, ""), ":2:19: this manifest is still a template");
    assertRefused(
        workload("api", 1, "resources: { limits: { cpu: lots } }"), "limits.cpu: expected cores");
    assertRefused(
        workload("a1", 1, "") + workload("api", 20_000, ""), ":11:1: cannot be simulated");
    assertRefused("kind: Secret\n", "found no Deployment");
    String jobs =
        IntStream.range(0, 4000)
            .mapToObj(
                job -> "{ kind: Job, metadata: { name: " + "x".repeat(250) + job + " } }\n---\n")
            .collect(Collectors.joining());
    assertRefused(jobs + workload("api", 1, ""), "would exceed the limit of 1 MiB");
    assertRefused("#".repeat(17 << 20), "the limit of 16 MiB");
  }
}
