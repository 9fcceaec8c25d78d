package dev.faultline.reports.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.recording.NodeLog.Line;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NodeLogsDataTest {

  @Test
  void aLongLogKeepsWhatPrecedesTheViolation() {
    List<Line> lines =
        LongStream.range(0, 10)
            .mapToObj(time -> new Line(time, time, NodeId.of("n1"), "x".repeat(1_000), false))
            .toList();

    assertThat(NodeLogsData.around(lines, 5, 3_000)).map(Line::time).containsExactly(3L, 4L, 5L);
    assertThat(NodeLogsData.around(lines, 0, 3_000)).map(Line::time).containsExactly(0L, 1L, 2L);
    assertThat(NodeLogsData.around(lines, 5, 20_000)).isEqualTo(lines);
  }
}
