package dev.faultline.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;

class NodeLogTest {
  private final NodeLog log = new NodeLog(NodeId.of("n1"));

  @Test
  void keepsTheLastLines() {
    for (int i = 0; i < NodeLog.MAX_LINES + 3; i++) {
      log.add(i, i, "line " + i, false);
    }
    assertThat(log.dropped()).isEqualTo(3);
    assertThat(log.lines().getFirst().text()).isEqualTo("line 3");
  }

  @Test
  void limitsTheCharactersOfALineAndOfTheLog() {
    int fitting = NodeLog.MAX_CHARACTERS / NodeLog.MAX_LINE_LENGTH;
    for (int i = 0; i < fitting; i++) {
      log.add(i, i, "x".repeat(NodeLog.MAX_LINE_LENGTH), false);
    }
    assertThat(log.dropped()).isZero();
    log.add(fitting, fitting, "x".repeat(50_000), false);
    assertThat(log.dropped()).isEqualTo(2);
    assertThat(log.lines().getLast().text()).endsWith("x… (50000 characters in all)");
  }

  @Test
  void aFailureReplacesItsCrashAndFollowsTheLinesOfItsEvent() {
    log.terminate(7, 0, "crashed");
    log.terminate(7, 0, "failed");
    log.add(7, 0, "last words", false);
    log.add(8, 0, "started", true);
    assertThat(log.lines())
        .map(NodeLog.Line::signed)
        .containsExactly("| last words", "* failed", "* started");
  }

  @Test
  void aFailureInTheFirstEventIsMarkedButACrashCreatesNoLog() {
    Recording recording = new Recording();
    recording.terminated(1, 0, log.node(), "crashed");
    assertThat(recording.logs()).isEmpty();
    recording.failed(1, 0, log.node(), "program/exit");
    assertThat(recording.logs().getFirst().lines())
        .map(NodeLog.Line::text)
        .containsExactly("failed: program/exit");
  }

  @Test
  void coloursAreRemovedAndOtherControlCharactersEscaped() {
    log.add(1, 0, "\033[1;31mred\033[0m\t😀\033[2J\r" + (char) 0x202e + (char) 0xd800, false);
    assertThat(log.lines().getFirst().text()).isEqualTo("red\t😀\\u001b[2J\\u000d\\u202e\\ud800");
  }
}
