package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.cli.InProcess;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The terminal, the charts and the page show the figures of {@code result.json}. */
@Tag("system")
class ViewsAgreeTest {
  private static final String NUMBER = "(\\d+(?:\\.\\d+)?)";

  @ParameterizedTest
  @CsvSource({"raft, full", "balancer, summary", "saga, full"})
  void onARunWithAnOutageAndADeadClient(String protocol, String history, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("views.yaml");
    Files.writeString(
        file,
        """
        name: views
        seed: 1
        duration: 8s
        system: { protocol: %s }
        workload: { clients: 6, rate: 40/s, timeout: 500ms }
        measure: { from: 1s }
        history: %s
        recovery: false
        faults:
          - { at: 2s, for: 2s, crash: { target: all } }
          - { at: 6s, for: 1s, crash: { target: c1 } }
        checks: [{ availability: { atLeast: 10%% } }]
        """
            .formatted(protocol, history));
    String terminal = InProcess.run("run", file.toString(), "--out", folder.toString()).output();
    Path files = folder.resolve("views/seed-1");
    JsonNode json = JsonMapper.shared().readTree(files.resolve("result.json"));
    assertThat(json.at("/availability/outages")).isNotEmpty();
    assertThat(json.at("/ledger/clientDied").asLong()).isPositive();

    for (String text : List.of(terminal, texts(files.resolve("availability.svg")))) {
      assertThat(Double.parseDouble(find("availability\\h+" + NUMBER + "\\h%", text).group(1)))
          .isCloseTo(100 * json.at("/availability/share").asDouble(), within(0.1));
    }
    for (String text : List.of(terminal, texts(files.resolve("latency.svg")))) {
      Matcher p99 = find("p99\\h" + NUMBER + "\\h(m?s)", text);
      double millis = json.at("/latencyMillis/p99").asDouble();
      assertThat(Double.parseDouble(p99.group(1)) * (p99.group(2).equals("s") ? 1000 : 1))
          .isCloseTo(millis, within(millis / 100));
    }
    assertThat(terminal)
        .contains(" " + json.at("/ledger/succeeded") + " ok")
        .contains(" " + json.at("/ledger/timedOut") + " timed out")
        .contains(" " + json.at("/ledger/clientDied") + " client died");
    String page = Files.readString(files.resolve("report.html"));
    String data = find("id=\"data\">(.*?)</script>", page).group(1);
    assertPageAgrees(JsonMapper.shared().readTree(data).at("/runs/0"), json);
  }

  private static void assertPageAgrees(JsonNode page, JsonNode json) {
    JsonNode availability = json.get("availability");
    long succeeded = availability.get("succeeded").asLong();
    long slow = availability.get("slow").asLong();
    assertThat(page.toString())
        .contains("\"" + NumberFormats.count(succeeded - slow) + " good\"")
        .contains("\"" + NumberFormats.count(slow) + " slow (over ")
        .contains(
            "\""
                + NumberFormats.count(availability.get("counted").asLong() - succeeded)
                + " lost\"")
        .contains("\"p50 " + duration(json.at("/latencyMillis/p50")))
        .contains("\"p99 " + duration(json.at("/latencyMillis/p99")));
    for (int i = 0; i < json.path("faults").size(); i++) {
      String shown = page.at("/faults/" + i + "/impact/lines/0").asString();
      JsonNode fault = json.at("/faults/" + i);
      if (fault.get("lost").asLong() > 0) {
        assertThat(shown).contains(NumberFormats.count(fault.get("lost").asLong()) + " lost");
      }
      for (String time : List.of("detect", "recover")) {
        if (fault.path(time + "Millis").isNumber()) {
          assertThat(shown).contains(time + "ed after " + duration(fault.get(time + "Millis")));
        }
      }
    }
  }

  private static String duration(JsonNode millis) {
    return NumberFormats.duration(Math.round(millis.asDouble() * 1e6));
  }

  /** The words of a chart, without its markup. */
  private static String texts(Path svg) throws IOException {
    return String.join(
        "\n",
        Pattern.compile(">([^<]+)</text")
            .matcher(Files.readString(svg))
            .results()
            .map(text -> text.group(1))
            .toList());
  }

  private static Matcher find(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text);
    assertThat(matcher.find()).as("%s in %.2000s", regex, text).isTrue();
    return matcher;
  }
}
