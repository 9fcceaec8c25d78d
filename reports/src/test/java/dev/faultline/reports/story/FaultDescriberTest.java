package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Affected;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultLabelDetails;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.reports.SampleRun;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CodeProfile;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.LogLine;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FaultDescriberTest {
  private final ExplanationInput account =
      new ExplanationInput(
          SampleRun.typical(),
          new Recording(),
          List.of(),
          List.of(),
          Optional.empty(),
          false,
          List.of(),
          Optional.empty());

  @Test
  @DisplayName("an admin command of any kind is not described as a fault")
  void adminCommands() {
    for (String kind : List.of("add", "remove", "replace", "members", "transfer")) {
      assertThat(sentence(kind)).isEqualTo("Admin command: " + kind + " n1");
    }
    assertThat(sentence("slow")).isEqualTo("A fault: slow n1");
  }

  @Test
  void aRestartAfterLessThanAMicrosecondIsImmediate() {
    assertThat(crash(1)).isEqualTo("n1 crashes, and starts again immediately");
    assertThat(crash(500_000)).isEqualTo("n1 crashes, and starts again after 500us");
  }

  @Test
  void whatAProgramLosesMayBeDirectoryOperations() {
    Recording recording = new Recording();
    recording.logged(1, 0, NodeId.of("n1"), new LogLine("started"));

    assertThat(CrashDataLossDescriber.writes(recording, 2))
        .isEqualTo("2 file writes or directory operations that were not synced");
  }

  @Test
  void aNodeThatIsDownDoesNotCrashAgain() {
    NodeId node = NodeId.of("n1");
    Recording recording = new Recording();
    recording.handled(1, 0, EventKind.START, node, null, TypeName.of("start"), null, 0, 0);
    recording.stopped(1, 1_000, node, 0, 0);
    recording.handled(2, 5_000, EventKind.START, node, null, TypeName.of("start"), null, 0, 0);
    ExplanationInput restarted =
        new ExplanationInput(
            SampleRun.typical(),
            recording,
            List.of(node),
            List.of(),
            Optional.empty(),
            false,
            List.of(),
            Optional.empty());
    BiFunction<String, Long, String> at =
        (kind, from) ->
            new FaultDescriber(
                    restarted,
                    new FaultSpan(
                        "f",
                        FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)),
                        kind + " n1",
                        List.of(node),
                        from,
                        9_000,
                        ""),
                    Long.MAX_VALUE)
                .text();

    assertThat(at.apply("crash", 1_000L)).isEqualTo("n1 crashes, and starts again after 4us");
    assertThat(at.apply("crash", 2_000L))
        .isEqualTo("n1 is already down when a crash fault begins, and starts again after 3us");
    assertThat(at.apply("wipe", 2_000L)).startsWith("n1 loses its disk while it is down, and");
    assertThat(at.apply("upgrade", 2_000L)).contains("upgraded");
    assertThat(at.apply("crash", 5_000L)).isEqualTo("n1 crashes");
  }

  @Test
  void aFaultAtACallSaysWhere() {
    NodeId node = NodeId.of("n1");
    CallSite site = new CallSite(CallSite.Call.SYNC, CallSite.Point.BEFORE, List.of("Log.add:7"));
    FaultLabelDetails details =
        new FaultLabelDetails(
            List.of(), List.of(), "", Optional.of(new CodeProfile.Visit(site, node, 0)), List.of());
    List<NodeId> nodes = List.of(node);

    for (String kind : List.of("crash", "kill", "stop", "wipe", "pause", "stall", "upgrade")) {
      FaultSpan fault =
          new FaultSpan(
              "f",
              FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)),
              kind + " n1",
              nodes,
              0,
              1_000,
              "",
              1_000,
              new Affected(nodes, false),
              details,
              1_000,
              false,
              Optional.empty());
      assertThat(new FaultDescriber(account, fault, Long.MAX_VALUE).text())
          .endsWith(" just before a sync in Log.add:7");
    }
  }

  private static String crash(long nanos) {
    NodeId node = NodeId.of("n1");
    Recording recording = new Recording();
    recording.handled(1, nanos, EventKind.START, node, null, TypeName.of("start"), null, 0, 0);
    ExplanationInput restarted =
        new ExplanationInput(
            SampleRun.typical(),
            recording,
            List.of(node),
            List.of(),
            Optional.empty(),
            false,
            List.of(),
            Optional.empty());
    FaultSpan fault = new FaultSpan("f", FaultKind.CRASH, "crash n1", List.of(node), 0, nanos, "");
    return new FaultDescriber(restarted, fault, Long.MAX_VALUE).text();
  }

  private String sentence(String kind) {
    FaultSpan fault =
        new FaultSpan(
            "f",
            FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)),
            kind + " n1",
            List.of(NodeId.of("n1")),
            0,
            1,
            "");
    return new FaultDescriber(account, fault, 1).text();
  }
}
