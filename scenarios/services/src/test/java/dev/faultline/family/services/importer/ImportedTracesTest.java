package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.Imports.exposed;
import static dev.faultline.family.services.importer.Imports.object;
import static dev.faultline.family.services.importer.Imports.span;
import static dev.faultline.family.services.importer.Imports.traces;
import static dev.faultline.family.services.importer.Imports.variable;
import static dev.faultline.family.services.importer.Imports.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.services.importer.ScenarioImporter.Imported;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Traces as Istio and the tracers of Zipkin write them, alone and beside manifests. */
class ImportedTracesTest {
  private static final String ROOT = span(1, 0, "SERVER", "web", "get", 0, 90, "");
  private static final String WORKLOADS = exposed("web", "") + workload("api", "");
  private static final String MESH =
      object(
          "VirtualService",
          "api",
          "hosts: [api], http: [{ retries: { attempts: 1, retryOn: 5xx }, route: [{ destination: { host: api } }] }]");

  @Test
  void theRetriesOfASidecarAreNotAlsoThoseOfItsApplication() {
    String failure =
        ROOT
            + span(2, 1, "SERVER", "api", "get", 1, 5, "")
            + span(3, 0, "SERVER", "web", "get", 0, 90, "")
            + span(4, 3, "CLIENT", "web", "get", 1, 20, "")
            + span(5, 4, "SERVER", "api", "get", 2, 6, "'error':''");
    String bySidecar = failure + span(6, 4, "SERVER", "api", "get", 10, 14, "");
    String byApplication =
        failure
            + span(6, 3, "CLIENT", "web", "get", 30, 40, "")
            + span(7, 6, "SERVER", "api", "get", 31, 35, "");
    assertThat(traces(bySidecar, WORKLOADS, MESH).text())
        .contains("those of the mesh")
        .containsOnlyOnce("retries: {");
    String byRouter =
        byApplication.replace(
            "'CLIENT','localEndpoint':{'serviceName':'web'},'name':'get'",
            "'CLIENT','localEndpoint':{'serviceName':'web'},'name':'router api egress'");
    assertThat(traces(byRouter, WORKLOADS, MESH).text()).containsOnlyOnce("retries: {");
    assertThat(traces(bySidecar, WORKLOADS).text()).contains("retries: { attempts: 3 }");
    assertThat(traces(byApplication, WORKLOADS, MESH).text()).contains("retries: { attempts: 3 }");
  }

  @Test
  void aRouteThatWillNotKeepItsLatencyGetsAWarning() {
    String spans =
        span(1, 0, "SERVER", "web", "fast", 0, 20, "")
            + span(2, 1, "SERVER", "api", "get", 5, 15, "")
            + span(3, 0, "SERVER", "web", "slow", 0, 100, "")
            + span(4, 3, "SERVER", "api", "get", 5, 95, "");

    assertThat(traces(spans).warnings())
        .singleElement()
        .asString()
        .contains("web/fast will take about 60 ms on average, against 20 ms", "2 routes");
  }

  @Test
  void aSidecarIsPartOfItsApplication() {
    String spans =
        ROOT
            + span(2, 1, "CLIENT", "web", "get", 1, 20, "")
            + span(3, 2, "CLIENT", "web.shop", "api:80/*", 2, 19, "")
            + span(4, 3, "SERVER", "api.shop", "api:80/*", 3, 18, "")
            + span(5, 4, "SERVER", "api", "get /items", 4, 17, "");
    assertThat(traces(spans, WORKLOADS, MESH).text())
        .contains("2 of 2 services", "- api/get-items", "mesh: { retries:", "5 spans: 5 imported");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http get /actuator/health/**",
        "grpc.health.v1.health/check",
        "get /metrics",
        "get /api/health",
        "get /up"
      })
  void aHealthCheckNeedsNoUserAgent(String name) {
    String spans =
        span(1, 0, "SERVER", "web", "get /", 0, 9, "")
            + span(2, 0, "SERVER", "web", "get /streams/7/live", 0, 9, "")
            + span(3, 0, "SERVER", "web", name, 0, 1, "");
    String probes =
        "readinessProbe: { httpGet: { path: /up } }, livenessProbe: { httpGet: { path: / } }";
    assertThat(traces(spans, exposed("web", probes)).text())
        .contains("web/get: 50%", "web/get-streams-id-live: 50%");
  }

  @Test
  void aSchemaIsMatchedWithTheOnlyDatabaseOfItsCaller() {
    String spans =
        ROOT
            + span(
                2, 1, "CLIENT", "web", "query", 1, 5, "'jdbc.query[0]':'','peer.service':'clinic'");
    String web = exposed("web", variable("DB_URL", "jdbc:mysql://db:3306/clinic"));
    Imported matched = traces(spans, web, workload("db", "image: 'mysql:8'"));
    assertThat(matched.text()).contains("- db/query", "2 of 2 services");
    assertThat(matched.warnings()).isEmpty();
    assertThat(traces(spans, web, workload("db", "")).warnings().toString())
        .contains(
            "clinic matches no workload", "web has the address of db, but the traces show no call");
  }

  @Test
  void servicesThatAreLostWithAMissingSpanCountAsUnreached() {
    String orphans =
        span(3, 2, "SERVER", "a", "get", 1, 9, "") + span(4, 3, "SERVER", "b", "get", 2, 8, "");
    Imported imported = traces(ROOT + orphans);
    assertThat(imported.graph()).isEqualTo("1 of 3 services gets requests; unreached: a, b");
    assertThat(imported.warnings().getFirst().text()).startsWith("the call graph is incomplete");
    assertThat(
            traces(ROOT + span(3, 2, "CLIENT", "web", "get", 1, 9, ""))
                .warnings()
                .getFirst()
                .text())
        .contains("incomplete: 50% of the spans");
  }

  @Test
  void theServerOfAOneWayCallIsAConsumer() {
    String spans =
        ROOT
            + untimed(span(2, 1, "CLIENT", "web", "send", 1, 1, ""))
            + untimed(span(2, 1, "SERVER", "a", "receive", 2, 2, ""))
            + span(3, 2, "SERVER", "b", "get", 3, 8, "");
    assertThat(traces(spans).text()).contains("a/receive: 50%", "- b/get", "4 spans: 3 imported");
  }

  @Test
  void thePartsOfASpanAreMerged() {
    String part =
        "{'traceId':'1000000000000000a','id':'2','timestamp':2000,'tags':{'error':'timeout'}}";
    assertThat(
            traces(ROOT + part + span(2, 1, "CLIENT", "web", "get", 1, 5, "'peer.service':'stock'"))
                .text())
        .contains("call: stock/get", "errors: 100%", "3 spans: 3 imported")
        .doesNotContain("unknown");
  }

  @Test
  void everyPartOfASpanWithoutADurationIsAccountedFor() {
    String start = untimed(span(2, 1, "SERVER", "a", "get", 1, 1, ""));
    String tags = "{'traceId':'a','id':'2','tags':{'error':'timeout'}}";

    assertThat(traces(ROOT + start + tags).text()).contains("3 spans: 1 imported, 2 left out");
  }

  @Test
  void callsToStoresAndBrokersAreImportedOrNamed() {
    Imported imported =
        traces(
            ROOT
                + span(2, 1, "CLIENT", "web-main", "get", 1, 2, "'peer.service':'memcache'")
                + span(
                    3,
                    1,
                    "CLIENT",
                    "web",
                    "select",
                    3,
                    4,
                    "'peer.service':'web','cassandra.query':''")
                + span(4, 1, "CLIENT", "web", "commit", 5, 6, "'peer.service':'mysql'")
                + span(5, 1, "PRODUCER", "web", "send", 7, 8, ""));
    assertThat(imported.text())
        .contains("- memcache/get", "- web-db/query", "- mysql/query")
        .containsOnlyOnce("database: {}");
    assertThat(imported.warnings())
        .singleElement()
        .asString()
        .contains("the broker is not imported");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'http.status_code':'500' | true",
        "'status':'503','outcome':'SERVER_ERROR' | true",
        "'status':'404','outcome':'CLIENT_ERROR','error':'' | false",
        "'grpc.status_code':'NOT_FOUND','error':'NOT_FOUND' | false",
        "'grpc.status_code':'UNAVAILABLE','error':'UNAVAILABLE' | true"
      })
  void theStatusTagsOfZipkinsTracersAreRead(String tags, boolean isError) {
    String text = traces(span(1, 0, "SERVER", "web", "get", 0, 9, tags)).text();
    assertThat(text.contains("errors: 100%")).isEqualTo(isError);
  }

  private static String untimed(String span) {
    return span.replace(",'duration':0", "");
  }
}
