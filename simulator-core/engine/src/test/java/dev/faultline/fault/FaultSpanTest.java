package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What gates and reports conclude from the record of a fault. */
class FaultSpanTest {
  private static final List<NodeId> N1 = List.of(NodeId.of("n1"));
  private static final List<NodeId> N2 = List.of(NodeId.of("n2"));

  private static FaultSpan span(String id, String kind, String label, String skipped) {
    return new FaultSpan(
        id,
        FaultKind.valueOf(kind.toUpperCase(Locale.ROOT)),
        label,
        N1,
        5,
        skipped.isEmpty() ? 9 : 5,
        skipped);
  }

  /** Returns which of n1, n2 and n3 may suspect which, as {@code 21} if n2 may suspect n1. */
  private static String suspicions(Affected affected) {
    return Stream.of("12", "13", "21", "23", "31", "32")
        .filter(pair ->
            affected.explains(NodeId.of("n" + pair.charAt(0)), NodeId.of("n" + pair.charAt(1))))
        .collect(Collectors.joining(" "));
  }

  @Test
  void aFaultExplainsSuspicionsOfItsNodesAndByThoseThatItIsolates() {
    Target target = new Target.Named(N1);
    String ofFirst = "21 31";
    String ofAndByFirst = "12 13 21 31";
    String ofBoth = "12 21 31 32";

    assertThat(suspicions(Affected.by(new Effect.Pause(target), N1))).isEqualTo(ofFirst);
    assertThat(suspicions(span("f", "pause", "", "").affected())).isEqualTo(ofFirst);
    assertThat(suspicions(span("f", "partition", "", "").affected())).isEqualTo(ofAndByFirst);
    assertThat(suspicions(Affected.by(new Effect.Partition(new Cut.Isolate(target)), N1)))
        .isEqualTo(ofAndByFirst);
    assertThat(suspicions(Affected.by(new Effect.Clog(LinkEnd.of(N1), LinkEnd.any()), List.of())))
        .isEqualTo(ofAndByFirst);
    assertThat(suspicions(Affected.by(new Effect.Clog(LinkEnd.any(), LinkEnd.of(N1)), List.of())))
        .isEqualTo(ofAndByFirst);
    assertThat(suspicions(Affected.by(new ConnectionReset(N1, N2, Optional.empty()), List.of())))
        .isEqualTo(ofBoth);
    assertThat(
            suspicions(
                Affected.by(new Effect.Partition(new Cut.Groups(List.of(N1, N2))), List.of())))
        .isEqualTo(ofBoth);
    assertThat(suspicions(Affected.by(new Effect.Partition(new Cut.Bridge(target)), N1)))
        .isEqualTo("12 13 21 23 31 32");
  }

  @ParameterizedTest
  @CsvSource({
    "kill, true, true, false, false",
    "pause, false, true, false, false",
    "slow, false, false, false, false",
    "drain, false, false, true, false",
    "drop, false, false, false, true"
  })
  void theKindSaysWhatAFaultDoesToItsNodes(
      String kind, boolean takesDown, boolean halts, boolean isCommand, boolean isOnLinks) {
    FaultSpan span = span("f", kind, "", "");

    assertThat(span.takesNodesDown()).isEqualTo(takesDown);
    assertThat(span.kind().haltsNodes()).isEqualTo(halts);
    assertThat(span.isOrder()).isEqualTo(isCommand);
    assertThat(span.kind().isOnLinks()).isEqualTo(isOnLinks);
    assertThat(span.isOfType("kill")).isEqualTo(takesDown);
  }

  @Test
  void aTitleNamesTheKindExactlyOnce() {
    assertThat(span("f", "partition", "ring", "").title()).isEqualTo("partition ring");
    assertThat(
            new FaultSpan("f", FaultKind.PARTITION, "ring", N1, 5, 9, "it hit no message").title())
        .isEqualTo("partition ring");
    assertThat(span("f", "partition", "partition skipped", "no leader").title())
        .isEqualTo("partition skipped");
    assertThat(span("f", "crash", "crash n1", "").title()).isEqualTo("crash n1");
  }

  @Test
  void anIdleFaultCoversOnlyItsOwnSkippedOccurrences() {
    IdleFault idle = new IdleFault("r", "crash leader", "no leader");

    assertThat(List.of(span("r", "crash", "", "why"), span("r.90", "crash", "", "why")))
        .allMatch(idle::covers);
    assertThat(List.of(span("r.1", "crash", "", ""), span("s.1", "crash", "", "why")))
        .noneMatch(idle::covers);
  }

  @Test
  void aRepeatedCommandHasFailedOnlyIfItNeverCompleted() {
    List<FaultSpan> spans =
        List.of(
            command("a.1", new FailedAdminCommand("add n4", "given up", Optional.empty())),
            span("a.2", "add", "add n4", ""),
            command("b.1", new FailedAdminCommand("add n5", "refused", Optional.of("no room"))),
            command("b.2", new FailedAdminCommand("add n5", "given up", Optional.empty())),
            span("b.3", "add", "add skipped", "no spare"));

    assertThat(FailedAdminCommand.among(spans))
        .containsExactly(new FailedAdminCommand("add n5", "refused", Optional.of("no room")));
  }

  private static FaultSpan command(String id, FailedAdminCommand failed) {
    return new FaultSpan(
        id,
        FaultKind.ADD,
        failed.command(),
        N1,
        5,
        9,
        "",
        9,
        new Affected(N1, false),
        FaultLabelDetails.NONE,
        9,
        false,
        Optional.of(failed));
  }
}
