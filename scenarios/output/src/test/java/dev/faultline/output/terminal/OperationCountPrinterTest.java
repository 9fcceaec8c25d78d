package dev.faultline.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.ClassCounts;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.servicelevel.FailureReason;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperationCountPrinterTest {
  private record Write() {}

  private static List<String> classesAfter(String error) {
    ClassCounts counts = new ClassCounts();
    counts.add(
        LedgerEntry.of(
            new Operation(0, NodeId.of("c1"), 0, new Write(), new Outcome.Unknown<>(), 0, 0, 1)));
    FailureReason reason = new FailureReason(OperationClass.TIMED_OUT, Optional.of(error));
    return OperationCountPrinter.classes(counts, List.of(new FailureReason.Count(reason, 1)));
  }

  @Test
  void onlyAnIndefiniteReplyIsListedApartFromTimeouts() {
    assertThat(classesAfter(FailureReason.ANSWERED + "crash"))
        .endsWith("0 timed out", "1 with an unknown outcome");
    assertThat(classesAfter("HTTP 503")).endsWith("1 timed out");
  }
}
