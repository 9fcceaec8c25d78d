package dev.faultline.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The data of the service map agrees with {@code result.json}. */
class ServiceMapDataTest {
  private static JsonNode page = JsonMapper.shared().nullNode();
  private static JsonNode result = JsonMapper.shared().nullNode();

  @BeforeAll
  static void run(@TempDir Path out) throws IOException {
    InProcess.run(
        "run",
        "services/calm",
        "--set=duration=30s",
        "--set=measure.from=8s",
        "--set=recovery=false",
        "--set=checks=[services]",
        "--set=faults=[{ at: 5s, for: 10s, kill: { target: api } }]",
        "--out=" + out);
    Path files = out.resolve("services-calm/seed-1");
    Matcher data =
        Pattern.compile("id=\"data\">(.*?)</script>", Pattern.DOTALL)
            .matcher(Files.readString(files.resolve("report.html")));
    assertThat(data.find()).isTrue();
    page = JsonMapper.shared().readTree(data.group(1)).at("/runs/0");
    result = JsonMapper.shared().readTree(Files.readString(files.resolve("result.json")));
  }

  @Test
  void theTotalsOfAnEdgeExcludeTheWarmUp() {
    for (String figure : List.of("calls", "failed", "attempts")) {
      assertThat(page.at("/families/callGraph/edges/1/totals/" + figure).asLong())
          .isPositive()
          .isEqualTo(result.at("/edges/1/" + figure).asLong());
    }
  }

  @Test
  void aFaultOfAWholeServiceEndsAlthoughNoNodeOfThatNameRestarts() {
    assertThat(page.at("/faults/0/to").asLong()).isEqualTo(15_000_000);
  }
}
