package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code faultline import} with traces, alone and beside manifests. */
@Tag("system")
class ImportTracesTest extends ImportFixture {
  @Test
  void theTimesOfAnEndpointThatTimesOutAreNotFitted() {
    StringBuilder traces = new StringBuilder();
    for (int id = 1; id <= 10; id++) {
      String tags =
          id == 1
              ? "{'key': 'error', 'value': true}, {'key': 'rpc.grpc.status_code', 'value': 4}, "
              : "";
      traces.append(
          """
          {'processes': {'p': {'serviceName': 'api'}}, 'spans': [
            {'traceID': 'ID', 'spanID': '1', 'processID': 'p', 'startTime': 1, 'duration': TIME},
            {'traceID': 'ID', 'spanID': '2', 'parentSpanID': '1', 'processID': 'p', 'startTime': 1, 'duration': TIME,
             'tags': [TAGS{'key': 'span.kind', 'value': 'client'}, {'key': 'peer.service', 'value': 'pay'}]}]}
          """
              .replace("'ID'", "'" + id + "'")
              .replace("TIME", id == 1 ? "20000" : "10000")
              .replace("TAGS", tags)
              .replace('\'', '"'));
    }

    String scenario =
        shell.run("import", "traces", shell.write("t.json", traces.toString()).toString()).out();

    assertThat(scenario).contains("timeout: 20ms", "9ms, 21ms] }").doesNotContain("errors:");
    assertPasses(scenario);
  }

  @Test
  void tracesGiveTheCallsAndManifestsTheRest() {
    String traces =
        shell
            .write(
                "traces.json",
                """
                {"data": [{"traceID": "1", "processes": {"a": {"serviceName": "web"}, "b": {"serviceName": "prices"}}, "spans": [
                  {"traceID": "1", "spanID": "1", "operationName": "home", "processID": "a", "startTime": 1000000, "duration": 50000,
                   "tags": [{"key": "span.kind", "value": "server"}]},
                  {"traceID": "1", "spanID": "2", "operationName": "quote", "processID": "b", "startTime": 1010000, "duration": 20000,
                   "tags": [{"key": "span.kind", "value": "server"}],
                   "references": [{"refType": "CHILD_OF", "traceID": "1", "spanID": "1"}]}]}]}
                """)
            .toString();
    String manifests = shell.write("shop.yaml", SHOP).toString();
    Answer answer = shell.run("import", "kubernetes", manifests, "--traces", traces);

    assertThat(answer.out())
        .contains("preStop: 7s", "web/home: 100%", "- prices/quote", "wait: 29ms", "wait: 19ms")
        .doesNotContain("named in STORE");
    assertThat(shell.run("import", "traces", traces, "--kubernetes", manifests).out())
        .isEqualTo(answer.out());
    assertPasses(shell.run("import", "traces", traces).out());
  }

  @Test
  void tracedServicesFindTheirWorkloadsOrGetValidNames() {
    List<String> names =
        List.of(
            "Cart Service",
            "reviews.default",
            "pay",
            "till",
            "My.Shop",
            "my-shop",
            "h1",
            "7",
            "日本",
            "a\\nb: c",
            "x".repeat(80));
    StringBuilder traces = new StringBuilder();
    names.forEach(name -> traces.append(trace(names.indexOf(name) + 1, name, 1000)));
    String manifests =
        workload("cart", 1, "")
            + workload("reviews", 1, "")
            + workload("prod-pay", 1, "")
            + workload("checkout", 1, "env: [{ name: OTEL_SERVICE_NAME, value: till }]");

    String scenario =
        shell
            .typing(manifests)
            .run(
                "import",
                "kubernetes",
                "-",
                "--traces",
                shell.write("t.json", traces.toString()).toString())
            .out();

    assertThat(scenario).doesNotContain("No trace shows").contains(" h1-svc:\n", " svc-7:\n");
    assertPasses(scenario);
  }

  @Test
  void aRareSlowRequestKeepsTheMeanTime() {
    StringBuilder traces = new StringBuilder();
    for (int id = 1; id <= 4; id++) {
      traces.append(trace(id, "api", id < 4 ? 1000 : 9_000_000));
    }

    String scenario =
        shell.run("import", "traces", shell.write("t.json", traces.toString()).toString()).out();

    assertThat(scenario).contains("wait: { empirical: [900us, 900us, 900us, 9s] }");
  }
}
