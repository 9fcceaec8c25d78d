package dev.faultline.standin;

import static dev.faultline.standin.StandInRuns.client;
import static dev.faultline.standin.StandInRuns.finalCheck;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.program.ClientAdapter;
import dev.faultline.program.FinalCheck;
import dev.faultline.program.HistoryEntry;
import dev.faultline.service.CustomOperation;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class HttpTest {

  @Test
  void followsItsScriptAndRecordsEachKeyOnce() {
    Scenarios.runPassing(
        StandInRuns.of(
            Http.class,
            """
            system.config.args=[--port=80, --idempotency-header=Key,
              'POST /a 500 chance=0%', 'POST /a 201 {"id": ${id}}',
              'POST /slow/*/x 502 effect=true delay=2s', 'POST /busy 503', 'GET /a 200 hello']\
            """,
            finalCheck(Script.class)));
  }

  @Test
  void effectsSurvivePowerLossesAndRetriesAddNone() {
    RunResult result =
        Scenarios.runPassing(
            StandInRuns.of(
                Http.class,
                "duration=5s",
                "system.config.args=[--port=80, --idempotency-header=Key,"
                    + " 'POST /a 500 chance=30% effect=true', 'POST /a 201 ${id}']",
                client(Retrying.class),
                finalCheck(OnceEach.class),
                "workload={service: custom, clients: 2, rate: 20/s, timeout: 5s}",
                "faults=[{each: {disk: before-sync, chance: 10%}, for: 200ms, crash: {target: n1}}]"));

    assertThat(result.faults()).isNotEmpty();
  }

  public record Script(List<String> servers) implements FinalCheck<Object, Object> {
    @Override
    public void check(List<HistoryEntry<Object, Object>> history) throws IOException {
      List<String> answers =
          List.of(
              send("POST", "/a", "k", "é 1\n"),
              send("POST", "/a", "k", "é 1\n"),
              send("POST", "/a", "k", "other").substring(0, 3),
              send("POST", "/a", "", "2"),
              send("POST", "/a", "", "2"),
              send("POST", "/busy", "b", "3"),
              send("GET", "/a", "", ""),
              send("POST", "/slow/1/2/x", "", "").substring(0, 3));
      assert answers.equals(
              List.of(
                  "201 {\"id\": 1}",
                  "201 {\"id\": 1}",
                  "422",
                  "201 {\"id\": 2}",
                  "201 {\"id\": 3}",
                  "503 ",
                  "200 hello",
                  "404"))
          : answers;
      long start = System.nanoTime();
      assert send("POST", "/slow/1/x?y=z", "k", "").equals("502 ");
      assert (System.nanoTime() - start) / 1_000_000_000 == 2;
      List<HttpEffect> effects = HttpEffect.fetchAll("http://n1");
      assert effects.equals(
              List.of(
                  new HttpEffect(1, "POST", "/a", Optional.of("k"), "é 1\n"),
                  new HttpEffect(2, "POST", "/a", Optional.empty(), "2"),
                  new HttpEffect(3, "POST", "/a", Optional.empty(), "2"),
                  new HttpEffect(4, "POST", "/slow/1/x?y=z", Optional.of("k"), "")))
          : effects;
    }
  }

  /** Returns the number of its request's effect. */
  public record Retrying(List<String> servers) implements ClientAdapter<CustomOperation, String> {
    @Override
    public String invoke(CustomOperation operation) throws IOException {
      String answer;
      do {
        answer = send("POST", "/a", operation.requestId(), operation.requestId());
      } while (!answer.startsWith("201 "));
      return answer.substring(4);
    }
  }

  public record OnceEach(List<String> servers) implements FinalCheck<CustomOperation, String> {
    @Override
    public void check(List<HistoryEntry<CustomOperation, String>> history) throws IOException {
      List<HttpEffect> effects = HttpEffect.fetchAll("http://n1");
      for (var entry : history) {
        List<String> ids =
            effects.stream()
                .filter(effect -> effect.body().equals(entry.operation().requestId()))
                .map(effect -> String.valueOf(effect.id()))
                .toList();
        assert entry.isOk() ? ids.equals(entry.result().stream().toList()) : ids.size() <= 1
            : entry;
      }
    }
  }

  private static String send(String method, String path, String key, String body)
      throws IOException {
    var connection = (HttpURLConnection) URI.create("http://n1" + path).toURL().openConnection();
    connection.setConnectTimeout(500);
    connection.setReadTimeout(3000);
    connection.setRequestProperty("Key", key);
    if (method.equals("POST")) {
      connection.setDoOutput(true);
      connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
    }
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return status
          + " "
          + (in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
