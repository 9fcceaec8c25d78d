package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.recording.Recording;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;

class NodeLogExcerptTest {
  private static final NodeId NODE = NodeId.of("n1");
  private final Recording recording = new Recording();
  private long time;

  @Test
  void hasMarksWarningsAndTheLastDistinctLinesUpToTheViolation() {
    recording.logged(0, 0, NODE, new LogMark("started"));
    print("loading", "WARN no snapshot", "a", "b", "c", "d", "e", "\tat A.run(A.java:1)");
    for (int i = 1; i <= 20; i++) {
      print("retry " + i);
    }
    long violation = time;
    print("ERROR later");

    assertThat(NodeLogExcerpt.of(recording.logs().getFirst(), violation).entries())
        .map(entry -> entry.skipped() + " " + entry.line().text())
        .containsExactly(
            "0 started", "1 WARN no snapshot", "1 b", "0 c", "0 d", "0 e", "20 retry 20");
  }

  private void print(String... lines) {
    for (String line : lines) {
      time++;
      recording.logged(time, time, NODE, new LogLine(line));
    }
  }
}
