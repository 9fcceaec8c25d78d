package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.ReportPage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What {@code report.html} holds of a system of services. */
class ServicesPageTest {
  private static final String ROLLOUT =
      """
      duration: 10s
      system:
        protocol: services
        nodes: 3
        config:
          services:
            api: { replicas: 1, endpoints: { order: { cpu: 1ms, calls: [db] } } }
            db: { replicas: 1 }
      workload: { clients: 1, rate: 5/s }
      faults:
        - { at: 1s, rollout: { target: api } }
      """;

  @Test
  @DisplayName("the page has the call graph, and lists pods as servers, also those created later")
  void callGraphAndPods(@TempDir Path folder) throws IOException {
    Path file = folder.resolve(ReportPage.FILE);
    ReportPage.write(file, "a run", List.of(PackedRun.of(Told.text(ROLLOUT).page(), 1)));
    JsonNode run = WrittenPage.read(file).run();

    assertThat(run.get("nodes"))
        .extracting(node -> node.get("name").asString() + " " + node.get("kind").asString())
        .contains("api-1 server", "api-2 server", "h1 server", "c1 client");
    JsonNode graph = run.get("families").get("callGraph");
    assertThat(graph.get("edges"))
        .extracting(edge -> edge.get("from").asString() + " " + edge.get("to").asString())
        .containsExactlyInAnyOrder("ingress api", "api db");
    assertThat(graph.get("window").asDouble() * graph.at("/edges/0/calls").size())
        .isEqualTo(run.get("measured").asDouble());
  }
}
