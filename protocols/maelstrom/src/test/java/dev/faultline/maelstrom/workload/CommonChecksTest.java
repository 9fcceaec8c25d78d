package dev.faultline.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Add;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Read;
import dev.faultline.maelstrom.workload.counter.PositiveNegativeCounterWorkload;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the checks that all workloads have, with one that has two kinds of operation. */
class CommonChecksTest {
  private static final MaelstromWorkload COUNTER = new PositiveNegativeCounterWorkload();
  private static final NodeId CLIENT = NodeId.of("c1");

  /** Returns a run with a successful add, and a read with this outcome. */
  private static Ending addThenRead(Outcome<?> read) {
    Outcome<?> added = new Outcome.Ok<>(new Acknowledged(NodeId.of("n0")));
    List<Operation> history =
        List.of(
            new Operation(0, CLIENT, 0, new Add(1), added, 1, 1, 2),
            new Operation(1, CLIENT, 0, new Read(), read, 3, 3, 4));
    return new Ending(history, 10, 10, 0, 0);
  }

  private static Verdict stats(Outcome<?> read) {
    return new OperationStatsCheck(COUNTER).judge(addThenRead(read)).verdict();
  }

  private static Verdict formatAfterMalformed(String kind) {
    ReplyFormatCheck check = new ReplyFormatCheck(COUNTER);
    check.on(new MalformedReply(kind, kind, "n0", "type is missing", "{}"), CLIENT, 4, 0);
    return check.judge(addThenRead(new Outcome.Unknown<>())).verdict();
  }

  @Test
  void anUnknownOutcomeIsNoSuccess() {
    assertThat(stats(new Outcome.Unknown<>())).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void aKindThatWasNeverSentNeedsNoSuccess() {
    List<Operation> sent = addThenRead(new Outcome.Unknown<>()).history();
    Ending ending =
        new Ending(
            List.of(sent.get(0), sent.get(1).asUnsent(UnsentReason.LOAD_ENDED)), 10, 10, 0, 0);

    assertThat(new OperationStatsCheck(COUNTER).judge(ending).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void onlyASuccessOfItsOwnKindExcusesAMalformedReply() {
    assertThat(formatAfterMalformed("add")).isEqualTo(Verdict.PASS);
    assertThat(formatAfterMalformed("read")).isEqualTo(Verdict.VIOLATION);
  }
}
