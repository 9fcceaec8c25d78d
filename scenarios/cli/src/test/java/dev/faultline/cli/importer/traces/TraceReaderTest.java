package dev.faultline.cli.importer.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.faultline.cli.importer.traces.ObservedCallGraph.Call;
import dev.faultline.cli.importer.traces.ObservedCallGraph.Endpoint;
import dev.faultline.protocols.services.config.Names;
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
import java.util.Objects;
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
    assertThat(order.selfMedian()).isEqualTo(Duration.ofMillis(50));
    assertThat(order.steps())
        .containsExactly(List.of(once("auth")), List.of(once("stock"), once("price")));
    assertThat(endpoint(graph, "auth", "get").selfMedian()).isEqualTo(Duration.ofMillis(8));
    assertThat(graph.requestsPerSecond()).isEmpty();
    assertThat(graph.warnings()).isEmpty();
  }

  @Test
  void estimatesSharesRateAndPercentiles() throws IOException {
    for (trace = 1; trace <= 125; trace++) {
      span(0, SERVER, "api", trace <= 100 ? "read" : "write", trace * 20, trace * 21, "");
    }

    ObservedCallGraph graph = read();

    assertThat(graph.routes()).containsExactly(entry("api/read", 0.8), entry("api/write", 0.2));
    assertThat(graph.requestsPerSecond()).hasValue(50);
    assertThat(endpoint(graph, "api", "read"))
        .isEqualTo(
            new Endpoint(Duration.ofMillis(50), Duration.ofMillis(99), 0, 100, List.of(), false));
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
            List.of(new Call("shard", "get", 2, 0.5, true)),
            List.of(new Call("item", "get", 2, 0.75, false)));
  }

  @Test
  void anErrorBelongsToTheEndpointThatCausedIt() throws IOException {
    call(span(0, SERVER, "api", "order", 0, 100, FAILED), "pay", 10, 20, FAILED);
    trace++;
    span(0, SERVER, "api", "order", 0, 5, FAILED);
    for (trace = 3; trace <= 4; trace++) {
      int root = span(0, SERVER, "api", "order", 0, 100, "");
      call(root, "pay", 10, 20, FAILED);
      call(root, "pay", 30, 40, "");
    }

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "api", "order").errorShare()).isEqualTo(0.25);
    assertThat(endpoint(graph, "pay", "get").errorShare()).isEqualTo(0.6);
    assertThat(endpoint(graph, "api", "order").steps()).containsExactly(List.of(once("pay")));
    assertThat(graph.warnings())
        .containsExactly("api/order retries failed calls; each counts as one call (2 times)");
  }

  @Test
  void clientSpansWithoutAServerBecomeLeaves() throws IOException {
    int root = span(0, SERVER, "api", "order", 0, 100, "");
    span(root, CLIENT, "api", "SELECT", 0, 10, attribute("db.system", "postgresql"));
    span(root, CLIENT, "api", "charge", 10, 40, attribute("peer.service", "Billing"));
    span(root, CLIENT, "api", "unknown", 40, 50, "");

    ObservedCallGraph graph = read();

    assertThat(graph.services()).containsOnlyKeys("api", "billing", "postgresql");
    assertThat(endpoint(graph, "postgresql", "query").isDatabase()).isTrue();
    assertThat(endpoint(graph, "billing", "charge").isDatabase()).isFalse();
    assertThat(endpoint(graph, "billing", "charge").selfMedian()).isEqualTo(Duration.ofMillis(30));
    assertThat(endpoint(graph, "api", "order").selfMedian()).isEqualTo(Duration.ofMillis(50));
    assertThat(graph.warnings()).singleElement().asString().contains("has no server span");
  }

  @Test
  void cutsRecursionAtTheCallThatLeadsBack() throws IOException {
    int root = span(0, SERVER, "web", "get", 0, 100, "");
    span(span(root, SERVER, "api", "get", 10, 90, ""), SERVER, "web", "get", 20, 30, "");

    ObservedCallGraph graph = read();

    assertThat(endpoint(graph, "web", "get").steps()).hasSize(1);
    assertThat(endpoint(graph, "api", "get").steps()).isEmpty();
    assertThat(graph.warnings())
        .containsExactly("the call from api/get to web/get is left out: it is recursive");
  }

  @Test
  void namesBecomeValidAndStayDistinct() throws IOException {
    List<String> names =
        List.of("My.Shop", "my-shop", "monitoring", "h1", "c1-store", "7", "日本", "x".repeat(80));
    names.forEach(name -> span(0, SERVER, name, "/", 0, 1, ""));
    span(0, SERVER, "my-shop", "GET /users/17?full=1", 0, 1, "");
    span(0, SERVER, "my-shop", "GET /users/18", 0, 1, "");
    span(0, SERVER, "my-shop", "GET", 0, 1, attribute("http.route", "/carts/{cart}"));

    ObservedCallGraph graph = read();

    assertThat(graph.services().keySet()).hasSameSizeAs(names).allMatch(Names::isServiceName);
    assertThat(graph.services().get("my-shop"))
        .containsOnlyKeys("root", "GET-users-id", "carts-cart");
  }

  @Test
  void orphansAndConsumersAreRoots() throws IOException {
    span(span(99, SERVER, "api", "get", 0, 10, ""), CONSUMER, "mail", "send", 50, 60, "");

    ObservedCallGraph graph = read();

    assertThat(graph.routes()).containsOnlyKeys("api/get", "mail/send");
    assertThat(endpoint(graph, "api", "get").steps()).isEmpty();
    assertThat(graph.warnings())
        .hasSize(2)
        .first()
        .asString()
        .contains("parent of a span is missing");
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

    assertThat(endpoint(graph, "api", "order").selfMedian()).isEqualTo(Duration.ofMillis(7));
    assertThat(endpoint(graph, "api", "order").steps()).containsExactly(List.of(once("auth")));
    assertThat(endpoint(graph, "auth", "get").errorShare()).isEqualTo(1);
  }

  @Test
  void malformedInputNamesItsPlace() {
    assertRejected("{\n'resourceSpans': 3}", ":2:18: resourceSpans: expected a list, got '3'");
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
    return new Call(service, "get", 1, 1, false);
  }

  private static Endpoint endpoint(ObservedCallGraph graph, String service, String name) {
    return Objects.requireNonNull(Objects.requireNonNull(graph.services().get(service)).get(name));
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

  private static String attribute(String key, String value) {
    return ",'attributes':[{'key':'" + key + "','value':{'stringValue':'" + value + "'}}]";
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
