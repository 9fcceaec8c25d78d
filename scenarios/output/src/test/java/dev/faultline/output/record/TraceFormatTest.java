package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One question that arrives, and one answer that is lost. */
class TraceFormatTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private record Knows(String what) implements Fact {
    @Override
    public String describe() {
      return "knows " + what;
    }
  }

  private static final List<TraceEntry> STORY =
      List.of(
          new Handled(1, 0, EventKind.TIMER, N1, Optional.empty(), "tick", "", 0, 0),
          new Sent(1, 0, N1, N2, "Ask", "Ask[]", 1),
          new Handled(2, 1_000_000, EventKind.MESSAGE, N2, Optional.of(N1), "Ask", "Ask[]", 1, 1),
          new Sent(2, 1_000_000, N2, N1, "Tell", "Tell[]", 2),
          new Reported(2, 1_000_000, N2, new Knows("#1; and more")),
          new Lost(0, 2_000_000, N2, N1, "Tell", "cut", 2));

  private static String written(TraceFormat.Name format) throws IOException {
    StringBuilder text = new StringBuilder();
    format.format().write(STORY, text);
    return text.toString();
  }

  @Test
  @DisplayName("text has a step a line")
  void text() throws IOException {
    assertThat(written(TraceFormat.Name.TEXT).lines())
        .hasSize(STORY.size())
        .contains("       1ms       #2  n2 handles Ask[] from n1")
        .last()
        .isEqualTo("       2ms           n2 -> n1 loses Tell (cut)");
  }

  @Test
  @DisplayName("a sequence diagram shows what arrives, what is lost, and texts as they are")
  void mermaid() throws IOException {
    assertThat(written(TraceFormat.Name.MERMAID))
        .isEqualTo(
            """
            sequenceDiagram
              participant n1
              participant n2
              n1->>n2: Ask
              Note over n2: knows #35;1#59; and more
              n2-xn1: Tell (cut)
            """);
  }

  @Test
  @DisplayName("the clocks of ShiViz say that a message is sent before it arrives")
  void shiviz() throws IOException {
    String log = written(TraceFormat.Name.SHIVIZ);
    String[] parts = log.split("\n\n", 2);
    // In JavaScript a brace that repeats nothing stands for itself.
    Matcher events = Pattern.compile(parts[0].replace("{.*}", "\\{.*\\}")).matcher(parts[1]);

    assertThat(events.find()).isTrue();
    assertThat(events.group("clock")).isEqualTo("{\"n1\": 1}");
    assertThat(events.find()).isTrue();
    assertThat(events.group("event")).endsWith("n2 handles Ask[] from n1: knows #1; and more");
    assertThat(events.group("host")).isEqualTo("n2");
    assertThat(events.group("clock")).isEqualTo("{\"n1\": 1, \"n2\": 1}");
    assertThat(events.find()).isFalse();
  }

  @Test
  @DisplayName("in Perfetto an arrow leads from the sending handler to the receiving one")
  void perfetto() throws IOException {
    JsonNode events =
        JsonMapper.shared().readTree(written(TraceFormat.Name.PERFETTO)).get("traceEvents");

    List<JsonNode> arrows =
        events
            .valueStream()
            .filter(event -> event.path("cat").asString("").equals("message"))
            .toList();
    assertThat(arrows)
        .extracting(arrow -> arrow.get("ph").asString())
        .containsExactly("s", "f", "s");
    assertThat(arrows).extracting(arrow -> arrow.get("id").asInt()).containsExactly(1, 1, 2);
    assertThat(events.valueStream().filter(event -> event.get("ph").asString().equals("X")))
        .extracting(slice -> slice.get("ts").asDouble())
        .containsExactly(0.0, 1000.0);
  }

  @Test
  @DisplayName("in Perfetto handlers of one instant are apart, each with its own arrows")
  void perfettoAtOneInstant() throws IOException {
    List<TraceEntry> steps =
        List.of(
            new Handled(1, 0, EventKind.TIMER, N1, Optional.empty(), "tick", "", 0, 0),
            new Handled(2, 0, EventKind.TIMER, N1, Optional.empty(), "tock", "", 0, 0),
            new Sent(2, 0, N1, N2, "Ask", "Ask[]", 1),
            new Handled(3, 0, EventKind.MESSAGE, N2, Optional.of(N1), "Ask", "Ask[]", 2, 1));
    StringBuilder text = new StringBuilder();
    TraceFormat.Name.PERFETTO.format().write(steps, text);
    JsonNode events = JsonMapper.shared().readTree(text.toString()).get("traceEvents");

    assertThat(events.valueStream().filter(event -> event.has("ts")))
        .extracting(event -> event.get("ph").asString() + " " + event.get("ts").asDouble())
        .containsExactly("X 0.0", "X 0.01", "s 0.01", "X 0.01", "f 0.01");
    assertThat(events.findValues("dur").getFirst().asDouble()).isEqualTo(0.009);
  }
}
