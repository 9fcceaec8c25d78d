package dev.faultline.family.services.importer.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.faultline.family.services.importer.traces.ObservedCallGraph.Call;
import dev.faultline.family.services.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.scenario.tree.InputException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceReaderTest {
  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int CLIENT = 3;
  private static final int CONSUMER = 5;
  private static final String FAILED = ",'status':{'code':2}";

  @TempDir Path folder;

  private final List<String> resources = new ArrayList<>();
  private int trace = 1;

  @Test
  void selfTimeExcludesCallsAndIncludesInternalSpans() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 100, "");
    int work = span(root, INTERNAL, "api", "validate", 5, 90, "");
    call(work, "auth", 10, 20, "");
    call(work, "stock", 30, 60, "");
    call(root, "price", 40, 70, "");

    ObservedCallGraph graph = read();

    assertThat(graph.services()).containsOnlyKeys("api", "auth", "price", "stock");
    assertThat(graph.services().get("api")).containsOnlyKeys("order");
    Endpoint order = endpoint(graph, "api", "order");
    assertThat(selfMedian(order)).isEqualTo(Duration.ofMillis(50));
    assertThat(order.steps())
        .containsExactly(List.of(once("auth")), List.of(once("stock"), once("price")));
    assertThat(selfMedian(endpoint(graph, "auth", "get"))).isEqualTo(Duration.ofMillis(8));
    assertThat(graph.requestsPerSecond()).isEmpty();
    assertThat(graph.roundTrip()).contains(Duration.ofMillis(2));
    assertThat(graph.warnings()).isEmpty();
  }

  @Test
  void estimatesSharesRateAndPercentiles() throws IOException {
    for (trace = 1; trace <= 125; trace++) {
      span(0, SERVER, "api", trace <= 100 ? "read" : "write", trace * 20, trace * 21, "");
    }

    ObservedCallGraph graph = read();

    assertThat(shares(graph)).containsOnly(entry("api/read", 0.8), entry("api/write", 0.2));
    assertThat(graph.requestsPerSecond()).hasValue(50);
    assertThat(selfMedian(endpoint(graph, "api", "read"))).isEqualTo(Duration.ofMillis(50));
    assertThat(endpoint(graph, "api", "read").selfNanos(99)).isEqualTo(99_000_000);
  }

  @Test
  void theSamplingThatSpansStateScalesTheRateAndTheShares() throws IOException {
    for (trace = 1; trace <= 20; trace++) {
      String quarter = ",'traceState':'a=b,ot=rv:1;th:c'";
      String sixteenth = attribute("sampler.type", "probabilistic", "sampler.param", "0.0625");
      span(
          0,
          SERVER,
          "api",
          trace <= 10 ? "read" : "write",
          trace * 100,
          trace * 100,
          trace <= 10 ? sixteenth : quarter);
    }

    ObservedCallGraph graph = read();

    assertThat(graph.requestsPerSecond()).hasValue(100);
    assertThat(shares(graph)).containsOnly(entry("api/read", 0.8), entry("api/write", 0.2));
  }

  @Test
  void aFewRequestsShowNoRateAndHealthChecksNoRoute() throws IOException {
    span(0, SERVER, "api", "get", 0, 1, "");
    span(0, SERVER, "api", "get", 1, 2, "");
    span(0, SERVER, "api", "grpc.health.v1.Health/Check", 0, 1, "");
    span(0, SERVER, "api", "GET /up", 0, 1, attribute("user_agent.original", "kube-probe/1.34"));

    assertThat(read().requestsPerSecond()).isEmpty();
    assertThat(shares(read())).containsOnlyKeys("api/get");
  }

  @Test
  void repeatedAndOccasionalCallsKeepTheirMeanAndOrder() throws IOException {
    int first = span(0, SERVER, "api", "order", 0, 100, "");
    call(first, "item", 20, 30, "");
    call(first, "item", 30, 40, "");
    trace++;
    int second = span(0, SERVER, "api", "order", 0, 100, "");
    call(second, "shard", 0, 10, "");
    call(second, "shard", 0, 10, "");
    call(second, "item", 20, 30, "");

    assertThat(endpoint(read(), "api", "order").steps())
        .containsExactly(
            List.of(new Call("shard", "get", 2, 0.5, true, false, 1, Optional.empty())),
            List.of(new Call("item", "get", 2, 0.75, false, false, 1, Optional.empty())));
  }

  @Test
  void anErrorBelongsToTheEndpointThatCausedIt() throws IOException {
    call(span(0, SERVER, "api", "order", 0, 100, FAILED), "pay", 10, 20, FAILED);
    trace++;
    span(0, SERVER, "api", "order", 0, 5, FAILED);
    call(span(0, SERVER, "api", "order", 0, 100, ""), "pay", 10, 20, "");
    for (trace = 3; trace <= 4; trace++) {
      int root = span(0, SERVER, "api", "order", 0, 100, "");
      call(root, "pay", 10, 20, FAILED);
      call(root, "pay", 30, 40, "");
    }

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "api", "order").errorShare()).isEqualTo(0.2);
    assertThat(endpoint(graph, "pay", "get").errorShare()).isEqualTo(0.5);
    assertThat(endpoint(graph, "api", "order").steps())
        .containsExactly(List.of(new Call("pay", "get", 1, 1, false, false, 3, Optional.empty())));
  }

  @Test
  void requestsThatFailEarlyOrBackOffDoNotChangeTheSelfTime() throws IOException {
    call(span(0, SERVER, "api", "order", 0, 50, ""), "pay", 10, 20, "");
    trace++;
    span(0, SERVER, "api", "order", 0, 1, FAILED);
    trace++;
    int retried = span(0, SERVER, "api", "order", 0, 500, "");
    call(retried, "pay", 10, 20, FAILED);
    call(retried, "pay", 460, 470, "");

    assertThat(endpoint(read(), "api", "order").selfNanos()).containsExactly(40_000_000L);
  }

  @Test
  void theNextCallOfALoopIsNoRetry() throws IOException {
    loop("...", "x..", ".x.", "xx.");

    assertThat(endpoint(read(), "api", "order").steps())
        .containsExactly(List.of(new Call("item", "get", 3, 1, false, true, 1, Optional.empty())));
    assertThat(read().warnings()).singleElement().asString().contains("nothing shows a retry");
  }

  @Test
  void longerLoopsHaveMoreFailuresButNoRetries() throws IOException {
    loop(".", ".", "..x...", "x.....");

    assertThat(endpoint(read(), "api", "order").steps().getFirst().getFirst().attempts()).isOne();
  }

  @Test
  void failuresThatAddAttemptsToALoopAreRetried() throws IOException {
    loop("...", "x...", ".x..");

    assertThat(endpoint(read(), "api", "order").steps())
        .containsExactly(List.of(new Call("item", "get", 3, 1, false, false, 3, Optional.empty())));
    assertThat(read().warnings()).isEmpty();
  }

  @Test
  void onlyStatedResendsAreRetriesIfThereAreAny() throws IOException {
    for (String key : List.of("http.request.resend_count", "grpc.previous-rpc-attempts")) {
      resources.clear();
      int root = span(0, SERVER, "api", "order", 0, 100, "");
      call(root, "item", 0, 10, FAILED);
      call(root, "item", 10, 20, FAILED + attribute(key, "1"));
      call(root, "item", 20, 30, "");

      assertThat(endpoint(read(), "api", "order").steps())
          .containsExactly(
              List.of(new Call("item", "get", 2, 1, false, true, 2, Optional.empty())));
    }
  }

  @Test
  void theStatusOfADeadlineIsATimeout() throws IOException {
    for (String status :
        List.of(
            attribute("rpc.grpc.status_code", "4"),
            attribute("http.response.status_code", "408"),
            attribute("http.status_code", "504"))) {
      resources.clear();
      call(span(0, SERVER, "api", "order", 0, 10, ""), "pay", 0, 10, "");
      call(
          span(0, SERVER, "api", "order", 0, 500, FAILED + status), "pay", 0, 500, FAILED + status);

      ObservedCallGraph graph = read();

      assertThat(endpoint(graph, "api", "order").steps().getFirst().getFirst().timeout())
          .contains(Duration.ofMillis(500));
      assertThat(endpoint(graph, "api", "order").errorShare()).isZero();
      assertThat(endpoint(graph, "pay", "get").errorShare()).isZero();
      assertThat(endpoint(graph, "pay", "get").selfNanos())
          .containsExactly(8_000_000L, 550_000_000L);
      assertThat(graph.warnings()).singleElement().asString().contains("ends at its deadline");
    }
  }

  @Test
  void aPropagatedDeadlineFailsEveryCaller() throws IOException {
    String status = FAILED + attribute("rpc.grpc.status_code", "4");
    int client =
        span(span(0, SERVER, "web", "get", 0, 500, status), CLIENT, "web", "", 0, 500, status);
    call(span(client, SERVER, "api", "order", 0, 500, status), "pay", 10, 500, status);

    assertThat(endpoint(read(), "api", "order").steps())
        .containsExactly(
            List.of(
                new Call(
                    "pay", "get", 1, 1, false, false, 1, Optional.of(Duration.ofMillis(490)))));
    assertThat(endpoint(read(), "web", "get").errorShare()).isZero();
  }

  @Test
  void slowFailuresThatTheScenarioCannotReproduceGetAWarning() throws IOException {
    String status = FAILED + attribute("http.status_code", "504");
    span(0, SERVER, "api", "order", 0, 10, "");
    span(0, SERVER, "api", "order", 0, 15, FAILED);
    assertThat(read().warnings()).isEmpty();

    span(0, SERVER, "api", "order", 0, 985, status);
    call(0, "pay", 0, 500, status);
    for (int request = 0; request < 100; request++) {
      span(0, SERVER, "pay", "get", 0, 10, "");
    }

    assertThat(String.join("\n", read().warnings()))
        .contains(
            "failed requests to api/order take 500ms on average",
            "timed out at the ingress",
            "less than 1% of the requests to pay/get time out");
  }

  @Test
  void anEndpointThatNoCallReachesIsLeftOut() throws IOException {
    span(0, SERVER, "api", "order", 0, 10, "");
    call(span(0, SERVER, "api", "order", 0, 10, FAILED), "undo", 0, 10, "");

    assertThat(read().services()).containsOnlyKeys("api");
    assertThat(read().warnings()).singleElement().asString().contains("undo/get is left out");
  }

  @Test
  void urlsInPlaceOfNamesLeaveOnlyTheirHost() throws IOException {
    int root = span(0, SERVER, "api", "GET https://me:a/hunter/b@api/cart", 0, 9, "");
    String chat = attribute("server.address", "chat.example.com");
    span(root, CLIENT, "api", "https://chat.example.com/hooks/hunter", 1, 2, chat);
    span(root, CLIENT, "api", "/hooks/hunter", 1, 2, chat);
    span(root, CLIENT, "mail", "POST /hooks/hunter", 1, 2, "");
    for (String key : List.of("peer.service", "server.address")) {
      for (String peer :
          List.of(
              "postgres://me:hunter@db.shop/hunter",
              "postgres://me:a@hunter@db:5432",
              "db-0.db.shop.svc.cluster.local:5432",
              "postgres://me:a@hunter/b@db",
              "postgres://hunter:1/hunter@db",
              "https://db/x?mail=ann@hunter.org",
              "sqlserver://db;password=a@hunter",
              "host=db password=a@hunter")) {
        span(root, CLIENT, "api", "get", 1, 2, attribute(key, peer));
      }
    }

    ObservedCallGraph graph = read();

    assertThat(graph.toString()).doesNotContain("hunter");
    assertThat(graph.services()).containsOnlyKeys("api", "chat.example.com", "db", "mail");
    assertThat(endpoint(graph, "db", "get").samples()).isEqualTo(6);
  }

  @Test
  void aCallIsOptionalIfRequestsSurviveItsFailure() throws IOException {
    call(span(0, SERVER, "api", "order", 0, 100, ""), "ads", 10, 20, FAILED);
    call(span(0, SERVER, "api", "order", 0, 100, ""), "ads", 10, 20, FAILED);
    call(span(0, SERVER, "api", "order", 0, 100, ""), "ads", 10, 20, "");
    call(span(0, SERVER, "api", "order", 0, 100, FAILED), "ads", 10, 20, FAILED);

    Endpoint order = endpoint(read(), "api", "order");

    assertThat(order.steps())
        .containsExactly(List.of(new Call("ads", "get", 1, 1, false, true, 1, Optional.empty())));
    assertThat(order.errorShare()).isEqualTo(0.25);
  }

  @Test
  void neitherATimeoutNorNotFoundIsAnError() throws IOException {
    int timedOut =
        span(span(0, SERVER, "api", "order", 0, 20, FAILED), CLIENT, "api", "", 0, 20, FAILED);
    span(timedOut, SERVER, "pay", "get", 1, 90, "");
    String notFound =
        FAILED + ",'attributes':[{'key':'http.response.status_code','value':{'intValue':404}}]";
    int answered =
        span(span(0, SERVER, "api", "order", 0, 20, ""), CLIENT, "api", "", 0, 9, notFound);
    span(answered, SERVER, "pay", "get", 1, 8, "");

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "pay", "get").errorShare()).isZero();
    assertThat(endpoint(graph, "pay", "get").selfNanos()).containsExactly(7_000_000L, 89_000_000L);
    assertThat(endpoint(graph, "api", "order").errorShare()).isZero();
    assertThat(endpoint(graph, "api", "order").steps())
        .containsExactly(
            List.of(
                new Call("pay", "get", 1, 1, false, false, 1, Optional.of(Duration.ofMillis(20)))));

    call(span(0, SERVER, "api", "order", 0, 50, ""), "pay", 0, 50, "");

    assertThat(endpoint(read(), "api", "order").steps()).containsExactly(List.of(once("pay")));
    assertThat(endpoint(read(), "api", "order").errorShare()).isEqualTo(1.0 / 3);
    assertThat(read().warnings()).anyMatch(line -> line.contains("so they get no timeout"));
  }

  @Test
  void aCancelledHedgeIsNoCall() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 30, "");
    call(root, "pay", 0, 30, "");
    call(root, "pay", 20, 30, FAILED + attribute("rpc.grpc.status_code", "1"));

    assertThat(endpoint(read(), "api", "order").steps()).containsExactly(List.of(once("pay")));
  }

  @Test
  void skewedClocksDoNotChangeSelfTimes() throws IOException {
    int root = span(0, SERVER, "api", "order", 100, 200, "");
    int client = span(root, CLIENT, "api", "call", 100, 130, "");
    span(client, CLIENT, "api", "dns", 100, 101, "");
    span(client, SERVER, "auth", "get", 0, 28, "");
    span(root, SERVER, "pay", "get", 900, 950, "");

    ObservedCallGraph graph = read();

    assertThat(selfMedian(endpoint(graph, "api", "order"))).isEqualTo(Duration.ofMillis(20));
    assertThat(graph.warnings()).singleElement().asString().contains("clock skew");
  }

  @Test
  void callsThatStepsCannotExpressGetAWarning() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 40, "");
    for (int call = 0; call < 8; call++) {
      call(root, "route", call / 2 * 10L, call / 2 * 10L + 10, "");
    }

    assertThat(read().warnings())
        .singleElement()
        .asString()
        .contains("api/order will take 25% of its recorded time");
  }

  @Test
  void rareRepetitionsKeepTheirMeanWithinTheLimitOfCalls() throws IOException {
    for (int level = 0; level < 3; level++) {
      int root = span(0, SERVER, "s" + level, "get", 0, 100, "");
      for (int call = 0; call < 50; call++) {
        span(root, SERVER, "s" + (level + 1), "get", call, call + 1, "");
      }
    }

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "s1", "get").steps())
        .containsExactly(
            List.of(new Call("s2", "get", 1, 50.0 / 51, false, false, 1, Optional.empty())));
    assertThat(graph.warnings()).singleElement().asString().contains("more than 100000 calls");
  }

  @Test
  void tooManyPathsAreRefused() {
    for (int caller = 0; caller < 18; caller++) {
      int root = span(0, SERVER, "s" + caller, "get", 0, 100, "");
      for (int callee = caller + 1; callee < 18; callee++) {
        span(root, SERVER, "s" + callee, "get", callee, callee + 1, "");
      }
    }

    assertThatThrownBy(this::read)
        .hasMessageContaining("one request to s0/get could cause more than 100000 calls");
  }

  @Test
  void clientSpansWithoutAServerBecomeLeaves() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 100, "");
    span(root, CLIENT, "api", "SELECT", 0, 10, attribute("db.system", "postgresql"));
    span(root, CLIENT, "api", "charge", 10, 40, attribute("peer.service", "Billing"));
    span(root, CLIENT, "api", "unknown", 40, 50, "");
    span(
        root,
        CLIENT,
        "api",
        "GET",
        50,
        60,
        attribute("db.system", "redis", "server.address", "carts.shop.svc.cluster.local"));
    span(root, CLIENT, "api", "GET", 60, 70, attribute("server.address", "api.shop.svc"));

    ObservedCallGraph graph = read();

    assertThat(graph.services()).containsOnlyKeys("api", "Billing", "carts", "postgresql");
    assertThat(endpoint(graph, "carts", "query").isDatabase()).isFalse();
    assertThat(endpoint(graph, "postgresql", "query").isDatabase()).isTrue();
    assertThat(endpoint(graph, "Billing", "charge").isDatabase()).isFalse();
    assertThat(selfMedian(endpoint(graph, "Billing", "charge"))).isEqualTo(Duration.ofMillis(30));
    assertThat(selfMedian(endpoint(graph, "api", "order"))).isEqualTo(Duration.ofMillis(50));
    assertThat(graph.warnings()).singleElement().asString().contains("has no server span");
  }

  @Test
  void aClientSpanUnderTheNameOfItsCalleeKeepsItsTimeWithoutTheNetwork() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 100, "");
    call(root, "auth", 0, 10, "");
    span(root, CLIENT, "mysql", "SELECT", 10, 40, attribute("peer.service", "mysql"));

    assertThat(selfMedian(endpoint(read(), "mysql", "SELECT"))).isEqualTo(Duration.ofMillis(28));
  }

  @Test
  void namesOmitWhatCanBeASecret() throws IOException {
    int root = span(0, SERVER, "api", "GET /reset/a8hunter2Zk1/ann@hunter.org?p=hunter", 0, 9, "");
    span(
        root,
        CLIENT,
        "api",
        "POST /hooks/hunter",
        1,
        2,
        attribute("server.address", "me:hunter@chat.example.com:443"));
    span(
        root,
        CLIENT,
        "api",
        "AUTH hunter",
        2,
        3,
        attribute("db.system", "redis", "db.operation", "AUTH hunter"));
    span(0, SERVER, "api", "GET https://me:hunter@api/v1/cart", 0, 1, "");
    span(0, INTERNAL, "api", "UPDATE users SET password=hunter", 0, 1, "");

    ObservedCallGraph graph = read();

    assertThat(graph.toString()).doesNotContain("hunter");
    assertThat(graph.services()).containsOnlyKeys("api", "chat.example.com", "redis");
    assertThat(graph.services().get("api")).containsKeys("GET-reset-id-id", "GET-https-v1-cart");
    assertThatThrownBy(() -> read("{'a': hunter}")).message().doesNotContain("hunter");
    assertThatThrownBy(() -> read("{'data': 'hunter'}")).message().doesNotContain("hunter");
  }

  @Test
  void theNumberOfEndpointsIsBounded() throws IOException {
    for (int i = 0; i < 150; i++) {
      span(0, SERVER, "api", "GET /users/" + "x".repeat(i), 0, 1, "");
    }
    assertThat(endpoint(read(), "api", "other").samples()).isEqualTo(50);

    for (int i = 0; i < 1000; i++) {
      span(0, SERVER, "s" + i, "get", 0, 1, "");
    }
    assertThatThrownBy(this::read).hasMessageContaining("at most 1000 services");
  }

  @Test
  void cutsRecursionAtTheCallThatLeadsBack() throws IOException {
    int root = span(0, SERVER, "web", "get", 0, 100, "");
    span(span(root, SERVER, "api", "get", 10, 90, ""), SERVER, "web", "get", 20, 30, "");

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "web", "get").steps()).hasSize(1);
    assertThat(endpoint(graph, "api", "get").steps()).isEmpty();
    assertThat(graph.warnings())
        .singleElement()
        .asString()
        .endsWith("the call from api/get to web/get is left out: it is recursive");
  }

  @Test
  void endpointsGetValidNames() throws IOException {
    span(0, SERVER, "my-shop", "/", 0, 1, "");
    span(0, SERVER, "my-shop", "GET /users/17?full=1", 0, 1, "");
    span(0, SERVER, "my-shop", "GET /users/18", 0, 1, "");
    span(0, SERVER, "my-shop", "GET", 0, 1, attribute("http.route", "/carts/{cart}"));

    ObservedCallGraph graph = read();

    assertThat(graph.services().get("my-shop"))
        .containsOnlyKeys("root", "GET-users-id", "carts-cart");
  }

  @Test
  void orphansAndConsumersAreRoots() throws IOException {
    span(span(99, SERVER, "api", "get", 0, 10, ""), CONSUMER, "mail", "send", 50, 60, "");

    ObservedCallGraph graph = read();

    assertThat(shares(graph)).containsOnlyKeys("api/get", "mail/send");
    assertThat(endpoint(graph, "api", "get").steps()).isEmpty();
    assertThat(graph.warnings())
        .hasSize(2)
        .first()
        .asString()
        .matches(".*traces.json:1:[0-9]+: the parent of a span is missing.*");
  }

  @Test
  void anOrphanOfATraceWithARootIsNoRoute() throws IOException {
    span(0, SERVER, "api", "get", 0, 10, "");
    span(99, SERVER, "db", "get", 1, 9, "");

    assertThat(shares(read())).containsOnlyKeys("api/get");
  }

  @Test
  void jsonLinesMaySplitAndRepeatTheSpansOfATrace() throws IOException {
    call(span(0, SERVER, "api", "order", 0, 100, ""), "auth", 10, 20, "");
    ObservedCallGraph whole = read();
    String lines =
        resources.reversed().stream()
            .map(resource -> "{'resourceSpans':[" + resource + "]}\n")
            .collect(Collectors.joining());

    assertThat(read(lines)).isEqualTo(whole);
    assertThat(read(lines + lines).services()).isEqualTo(whole.services());
  }

  @Test
  void readsJaeger() throws IOException {
    ObservedCallGraph graph =
        read(
            """
            {'data':[{'processes':{'p1':{'serviceName':'api'},'p2':{'serviceName':'auth'}},
             'spans':[
              {'traceID':'a','spanID':'0b','operationName':'order','processID':'p1',
               'startTime':1700000000000000,'duration':9000,'references':null},
              {'traceID':'a','spanID':'c','operationName':'get','processID':'p2',
               'startTime':1700000000001000,'duration':2000,
               'references':[{'refType':'CHILD_OF','spanID':'B'}],
               'tags':[{'key':'error','type':'bool','value':true}]}]}]}
            """);

    assertThat(selfMedian(endpoint(graph, "api", "order"))).isEqualTo(Duration.ofMillis(7));
    assertThat(endpoint(graph, "api", "order").steps())
        .containsExactly(List.of(new Call("auth", "get", 1, 1, false, true, 1, Optional.empty())));
    assertThat(endpoint(graph, "auth", "get").errorShare()).isEqualTo(1);
  }

  @Test
  void malformedInputNamesItsPlace() {
    assertRejected("{\n'resourceSpans': 3}", ":2:18: resourceSpans: expected a list");
    assertRejected("{\n\n'resourceSpans': [", ":3:19: invalid JSON: the file ends too early");
    assertRejected("[]", ":1:1: the document: expected an object");
    assertRejected("[".repeat(5000), "invalid JSON");
    assertRejected("\0\0\0{\u00ff\u00ff\u00ff\u00ff", "invalid JSON");
    assertRejected("", ": no spans");
    assertRejected("{'data':[{'spans':[{}]}]}", ":1:20: startTime: expected a whole number");
  }

  @Test
  void rejectsImpossibleSpans() {
    span(1, SERVER, "api", "get", 0, 1, "");
    assertThatThrownBy(this::read).hasMessageContaining("form a cycle");
    span(0, SERVER, "api", "get", 2, 1, "");
    assertThatThrownBy(this::read).hasMessageContaining("not before the start");
  }

  @Test
  void rejectsMissingAndOversizedFiles() throws IOException {
    Path file = folder.resolve("large.json");
    assertThatThrownBy(() -> TraceReader.read(file)).hasMessageEndingWith("there is no such file");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength((TraceReader.MAX_MEBIBYTES << 20) + 1L);
    }
    assertThatThrownBy(() -> TraceReader.read(file)).hasMessageContaining("larger than");
  }

  private void assertRejected(String json, String message) {
    assertThatThrownBy(() -> read(json))
        .isInstanceOf(InputException.class)
        .hasMessageStartingWith(folder.resolve("traces.json").toString())
        .hasMessageContaining(message);
  }

  private static Call once(String service) {
    return new Call(service, "get", 1, 1, false, false, 1, Optional.empty());
  }

  private static Endpoint endpoint(ObservedCallGraph graph, String service, String name) {
    return Objects.requireNonNull(Objects.requireNonNull(graph.services().get(service)).get(name));
  }

  /** Adds requests that call item in turn: a dot is a success, and an x a failure. */
  private void loop(String... requests) {
    for (String outcomes : requests) {
      int root = span(0, SERVER, "api", "order", 0, 100, "");
      for (int call = 0; call < outcomes.length(); call++) {
        call(root, "item", call * 10L, call * 10L + 10, outcomes.charAt(call) == 'x' ? FAILED : "");
      }
    }
  }

  /** Adds a client span of api, and a server span that is 1 ms shorter at each end. */
  private void call(int parent, String callee, long from, long to, String more) {
    int client = span(parent, CLIENT, "api", "call", from, to, more);
    span(client, SERVER, callee, "get", from + 1, to - 1, more);
  }

  /** Adds a span with times in milliseconds, and returns its id. */
  private int span(
      int parent, int kind, String service, String name, long from, long to, String more) {
    int id = resources.size() + 1;
    resources.add(
        String.format(
            Locale.ROOT,
            "{'resource':{'droppedAttributesCount':0%s},'scopeSpans':[{'spans':[{'traceId':'%032x',"
                + "'spanId':'%016x','parentSpanId':'%016X','kind':%d,'name':'%s',"
                + "'startTimeUnixNano':'%d','endTimeUnixNano':%d%s}]}]}",
            attribute("service.name", service),
            trace,
            id,
            parent,
            kind,
            name,
            from * 1_000_000,
            to * 1_000_000,
            more));
    return id;
  }

  private static String attribute(String... keysAndValues) {
    StringJoiner attributes = new StringJoiner(",", ",'attributes':[", "]");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      attributes.add(
          "{'key':'"
              + keysAndValues[i]
              + "','value':{'stringValue':'"
              + keysAndValues[i + 1]
              + "'}}");
    }
    return attributes.toString();
  }

  private static Duration selfMedian(Endpoint endpoint) {
    return Duration.ofNanos(endpoint.selfNanos(50));
  }

  private static Map<String, Double> shares(ObservedCallGraph graph) {
    return graph.routes().stream()
        .collect(Collectors.toMap(route -> route.address().toString(), Call::probability));
  }

  private ObservedCallGraph read() throws IOException {
    return read("{'resourceSpans':[" + String.join(",", resources) + "]}");
  }

  private ObservedCallGraph read(String json) throws IOException {
    Path file = folder.resolve("traces.json");
    return TraceReader.read(
        Files.writeString(file, json.replace('\'', '"'), StandardCharsets.UTF_8));
  }
}
