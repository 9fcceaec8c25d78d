package dev.faultline.maelstrom.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Batch;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Done;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Entry;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Sent;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaCheckTest {
  private static final long KEY = 9;
  private static final long DURATION = 100;

  private static Operation operation(
      int client, Record request, Outcome<?> outcome, long from, long to) {
    return new Operation(from, NodeId.of("c" + client), client, request, outcome, from, from, to);
  }

  private static Operation send(long msg, long offset, long time) {
    return operation(1, new Send(KEY, msg), new Outcome.Ok<>(new Sent(offset)), time, time + 1);
  }

  private static Operation poll(long msg, long offset, long from, long to) {
    Batch batch = new Batch(Long.toString(KEY), 0, List.of(new Entry(offset, Long.toString(msg))));
    return operation(2, new Poll(), new Outcome.Ok<>(new Polled(List.of(batch))), from, to);
  }

  private static Verdict verdict(String rule, Operation... history) {
    Validation check =
        KafkaCheck.all().stream()
            .filter(each -> each.name().equals("kafka/" + rule))
            .findFirst()
            .orElseThrow();
    return check.judge(new Ending(List.of(history), DURATION, 3 * DURATION, 0, 0)).verdict();
  }

  private static Verdict decreasingSendsAround(Record between) {
    return verdict(
        "monotonic-sends",
        send(11, 5, 10),
        operation(1, between, new Outcome.Ok<>(new Done()), 20, 21),
        send(12, 4, 30));
  }

  @Test
  void theOffsetsOfSendsMayDecreaseOnlyAfterTheClientHasDroppedTheKey() {
    assertThat(decreasingSendsAround(new Assign(List.of(KEY)))).isEqualTo(Verdict.VIOLATION);
    assertThat(decreasingSendsAround(new Assign(List.of(KEY + 1)))).isEqualTo(Verdict.PASS);
    assertThat(decreasingSendsAround(new Crash())).isEqualTo(Verdict.PASS);
  }

  @Test
  void aPollMayReturnAMessageThatWasSentBeforeItEnded() {
    assertThat(verdict("only-sent-messages", poll(11, 0, 10, 30), send(11, 0, 20)))
        .isEqualTo(Verdict.PASS);
    assertThat(verdict("only-sent-messages", poll(11, 0, 10, 19), send(11, 0, 20)))
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void theMessageOfAnUnknownSendMayBeMissing() {
    Operation unknown = operation(1, new Send(KEY, 12), new Outcome.Unknown<>(), 20, 21);

    assertThat(verdict("no-lost-writes", send(11, 0, 10), unknown, poll(11, 0, 200, 201)))
        .isEqualTo(Verdict.PASS);
  }
}
