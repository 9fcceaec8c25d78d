package dev.faultline.family.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.family.programs.traffic.FakeConnection;
import dev.faultline.family.programs.traffic.PostgresMessages;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.reports.story.Story;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ExchangeDescriberTest {
  private final FakeConnection connection = new FakeConnection();

  @Test
  void aValueIsFoundInRequestsAndBodiesAndTheMiddleIsLeftOut() {
    exchange("PUT /c1-1", 0, "200", "");
    exchange("PUT /other", 0, "200", "");
    exchange("POST /c1-1", 0, "200", "");
    exchange("POST /all", 0, "200", "c1-1");

    assertThat(sentences(all -> all.describeMentions("c1-1", Pattern.compile("c1-1"), 0, 2)))
        .containsExactly("n1 to n2: PUT /c1-1 -> 200", "n1 to n2, about c1-1: POST /all -> 200");
  }

  @Test
  void twoWritesOfAValueShareASentenceOnlyForLackOfRoom() {
    connection.client(PostgresMessages.START_UP);
    connection.server(PostgresMessages.IDLE);
    for (int i = 0; i < 2; i++) {
      statement("SELECT 'c1-1'", "SELECT 1");
      statement("INSERT INTO t VALUES ('c1-1')", "INSERT 0 1");
    }

    assertThat(sentences(all -> all.describeMentions("c1-1", Pattern.compile("c1-1"), 0, 9)))
        .containsExactly(
            "n1 to n2: SELECT 'c1-1' -> 1 row (and 1 more like it until 0.000 s)",
            "n1 to n2: INSERT INTO t VALUES ('c1-1') -> 1 row",
            "n1 to n2: INSERT INTO t VALUES ('c1-1') -> 1 row");
    assertThat(sentences(all -> all.describeMentions("c1-1", Pattern.compile("c1-1"), 0, 1)))
        .singleElement()
        .asString()
        .contains("INSERT", "and 1 more like it");
  }

  @Test
  void aKeyIsFoundAsAWholeWord() {
    exchange("GET /k10", 0, "200", "");
    exchange("PUT /quota:k1", 0, "200", "");

    assertThat(sentences(all -> assertThat(all.describeKey("k1", 9)).isTrue()))
        .containsExactly("n1 to n2: PUT /quota:k1 -> 200");
    assertThat(sentences(all -> assertThat(all.describeKey("k10", 9)).as("a write").isFalse()))
        .hasSize(1);
    assertThat(sentences(all -> assertThat(all.describeKey("k2", 9)).isFalse())).isEmpty();
  }

  @Test
  void aSharedSentenceNamesTheOtherClientsOfAKey() {
    exchange("PUT /lock/k1", 0, "200", "");
    connection.reconnectFrom("n3");
    exchange("PUT /lock/k1", 0, "200", "");

    assertThat(sentences(all -> all.describeKey("k1", 9)))
        .containsExactly(
            "n1 to n2: PUT /lock/k1 -> 200 (and 1 more like it until 0.000 s, also from n3)");
  }

  @Test
  void aFinalCheckNamesOnlyKeysOfTheWorkload() {
    assertThat(
            FinalCheckExplainer.keysIn("GET /v1/disk2 on n1: k7 and quota:k12 exceed k7's limit"))
        .containsExactly("k7", "k12");
  }

  @Test
  void anOutageShowsProblemsAndRepetitions() {
    exchange("GET /failing", 0, "503", "");
    exchange("GET /slow", 2_000, "200", "");
    exchange("GET /poll/1", 0, "200", "");
    exchange("GET /once", 0, "200", "");
    exchange("GET /last", 0, "200", "");
    exchange("GET /poll/2", 0, "200", "");
    connection.client("GET /lost HTTP/1.1\r\n\r\n");

    assertThat(
            sentences(all -> {
              all.describeProblems(0);
              all.describeFrequent(0);
            }))
        .containsExactly(
            "n1 to n2: GET /failing -> 503",
            "n1 to n2: GET /slow -> 200 after 2 s",
            "n1 to n2: GET /poll/1 -> 200 (and 1 more like it until 2.000 s)",
            "n1 to n2: GET /last -> 200",
            "n1 to n2: GET /lost -> no answer");
  }

  @Test
  void theLastWritesAreThoseThatChangedRows() {
    connection.client(PostgresMessages.START_UP);
    connection.server(PostgresMessages.IDLE);
    statement("UPDATE stock SET n = 2", "UPDATE 1");
    connection.passMillis(1_000);
    statement("UPDATE stock SET n = 1", "UPDATE 1");
    statement("UPDATE outbox SET n = 1", "UPDATE 0");
    statement("SELECT 1", "SELECT 1");

    assertThat(sentences(ExchangeDescriber::describeLastWrites))
        .containsExactly("n1 to n2: UPDATE stock SET n = 1 -> 1 row (and 1 like it since 0.000 s)");
  }

  private void statement(String sql, String tag) {
    connection.client(PostgresMessages.query(sql));
    connection.server(PostgresMessages.complete(tag), PostgresMessages.IDLE);
  }

  private void exchange(String request, long millis, String status, String body) {
    connection.client(request, " HTTP/1.1\r\n\r\n");
    connection.passMillis(millis);
    connection.server(
        "HTTP/1.1 ", status, "\r\nContent-Length: " + body.length(), "\r\n\r\n", body);
  }

  private List<String> sentences(Consumer<ExchangeDescriber> selection) {
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    selection.accept(
        new ExchangeDescriber(connection.recording(), builder, new TreeSet<>(), Long.MAX_VALUE));
    return builder.steps().stream().map(Story.Step::brief).toList();
  }
}
