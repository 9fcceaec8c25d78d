package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.history.Operation;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.PackedRun;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.trace.TraceEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What {@code report.html} holds, read back from the file. */
class ReportPageTest {
  private static final String RESTLESS =
      """
      duration: 1s
      system: { protocol: raft, nodes: 3 }
      network: { loss: 2% }
      workload: { service: kv, clients: 2, rate: 40/s }
      faults:
        - { at: 300ms, for: 100ms, crash: { target: leader } }
      """;

  /** What could end an element, a string or a line of JavaScript, and what is no ASCII. */
  private static final String NASTY = "</script><!--<script>\"'\\\\&amp; \u2028 é 漢字 \uD83D\uDE00";

  @TempDir private Path folder;

  private WrittenPage written(PageRun run) throws IOException {
    Path file = folder.resolve(ReportPage.FILE);
    ReportPage.write(file, "a run", List.of(PackedRun.of(run, 1)));
    return WrittenPage.read(file);
  }

  @Test
  @DisplayName("the table of events has every event of the run, with its message and its cause")
  void steps() throws IOException {
    Told run = Told.text(RESTLESS);
    WrittenPage page = written(run.page());

    List<String> read =
        page.rows("steps", 7, Set.of(0, 1)).stream()
            .map(row -> {
              long cause = row[5] == 0 ? 0 : row[0] - row[5];
              String place = row[0] + " " + row[1] + " µs ";
              return place + page.name(row[4]) + " after " + cause + " by " + row[6];
            })
            .toList();
    assertThat(read)
        .hasSize((int) run.run().result().events())
        .containsExactlyElementsOf(
            run.recording().steps().stream()
                .map(step -> {
                  String place = step.event() + " " + step.time() / 1_000 + " µs ";
                  return place + step.type() + " after " + step.cause() + " by " + step.message();
                })
                .toList());
  }

  @Test
  @DisplayName("a client that had nothing to do is a client all the same")
  void idleClients() throws IOException {
    String idle =
        """
        duration: 1s
        system: { protocol: raft, nodes: 3 }
        workload: { service: kv, clients: 2 }
        operations:
          - { at: 900ms, client: c1, put: { key: k1, value: a } }
        recovery: false
        """;
    WrittenPage page = written(Told.text(idle).page());

    assertThat(page.run().get("nodes"))
        .extracting(node -> node.get("name").asString() + " " + node.get("kind").asString())
        .containsExactly(
            "n1 server", "n2 server", "n3 server", "c1 client", "c2 client", "admin administrator");
  }

  @Test
  @DisplayName("of a run that went on after its violation the page claims no more than it knows")
  void furtherOn() throws IOException {
    Told told = Told.library("raft/flaw-r04-forgotten-vote");
    Protocols protocols = Protocols.installed();
    CompletedRun whole = new Execution(told.run().scenario(), protocols, true).run(Progress.NONE);
    JsonNode page =
        written(
                ReportPageDataAssembler.of(
                    whole, told.recording(), protocols, "9.9", "./faultline run it"))
            .run();

    long end = told.run().result().end() / 1_000;
    assertThat(page.get("notes").get(0).asString()).startsWith("The run went on");
    assertThat(page.get("leaders")).allMatch(leader -> leader.get("to").asLong() <= end);
    assertThat(whole.result().faults())
        .filteredOn(fault -> fault.from() / 1_000 > end)
        .isNotEmpty()
        .allSatisfy(fault ->
            assertThat(page.get("faults"))
                .anyMatch(shown ->
                    shown.get("from").asLong() == fault.from() / 1_000
                        && shown.get("to").asLong() == fault.to() / 1_000));
  }

  @Test
  @DisplayName(
      "of an event with thousands of facts the first are kept, and how many more there are")
  void manyFacts() throws IOException {
    Told run = Told.text(RESTLESS);
    Recording recording = run.recording();
    long last = recording.events();
    TraceEntry.Reported any = recording.facts().getLast();
    for (int i = 0; i < 1_000; i++) {
      recording.reported(new TraceEntry.Reported(last, any.time(), any.node(), any.fact()));
    }

    JsonNode facts = written(run.page()).details().get("facts");
    List<String> words = new ArrayList<>();
    for (int place = 0; place < facts.get("event").size(); place++) {
      if (facts.get("event").get(place).asLong() == last) {
        words.add(facts.get("words").get(place).asString());
      }
    }
    assertThat(words).hasSize(100);
    assertThat(words.getLast()).endsWith("and 900 more facts in this event");
  }

  @Test
  @DisplayName("lost messages and operations can be read back too")
  void otherTables() throws IOException {
    Told run = Told.text(RESTLESS);
    WrittenPage page = written(run.page());

    assertThat(page.rows("lost", 7, Set.of(1)))
        .isNotEmpty()
        .extracting(row -> page.node(row[2]) + page.node(row[3]) + page.name(row[5]) + row[6])
        .containsExactlyElementsOf(
            run.recording().lost().stream().map(ReportPageTest::words).toList());
    assertThat(page.rows("operations", 8, Set.of(1)))
        .isNotEmpty()
        .extracting(row -> page.node(row[0]) + " " + row[1])
        .containsExactlyElementsOf(
            run.run().result().history().stream().map(ReportPageTest::words).toList());
  }

  private static String words(TraceEntry.Lost lost) {
    return lost.from().name() + lost.to().name() + lost.why() + lost.message();
  }

  private static String words(Operation operation) {
    return operation.client() + " " + operation.invoked() / 1_000;
  }

  @Test
  @DisplayName("texts from outside stay what they are, and end no element")
  void texts() throws IOException {
    String quoted = NASTY.replace("\\", "\\\\").replace("\"", "\\\"").replace("\u2028", "\\u2028");
    PageRun run =
        Told.text(
                """
                duration: 1s
                system: { protocol: raft, nodes: 3 }
                operations:
                  - { at: 900ms, client: c1, put: { key: k1, value: "%s" } }
                """
                    .formatted(quoted))
            .page();
    Path file = folder.resolve(ReportPage.FILE);
    ReportPage.write(file, NASTY, List.of(PackedRun.of(run.labelled(NASTY), 1)));

    WrittenPage page = WrittenPage.read(file);
    assertThat(page.data().get("title").asString()).isEqualTo(NASTY);
    assertThat(page.run().get("label").asString()).isEqualTo(NASTY);
    JsonNode operations = page.details().get("operations").get("text");
    assertThat(operations.get(0).asString()).isEqualTo("put k1 = " + NASTY);
    assertThat(Files.readString(file))
        .contains("<title>&lt;/script&gt;&lt;!--&lt;script&gt;")
        .doesNotContain("<!--");
  }

  @Test
  void aDropEndsWithItsLastMessage() throws IOException {
    String drop =
        RESTLESS.replace(
            "300ms, for: 100ms, crash: { target: leader }", "500ms, drop: { count: 1 }");

    JsonNode fault = written(Told.text(drop).page()).run().get("faults").get(0);

    // The leader sends a heartbeat every 50 ms.
    assertThat(fault.get("to").asLong()).isBetween(500_000L, 550_000L);
  }
}
