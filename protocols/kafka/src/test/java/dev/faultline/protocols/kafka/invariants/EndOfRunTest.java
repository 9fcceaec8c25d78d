package dev.faultline.protocols.kafka.invariants;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.C1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import org.junit.jupiter.api.Test;

class EndOfRunTest extends InvariantFixture {

  @Test
  void propertyIsNotEvaluatedByUnrelatedFacts() {
    script.write(batch(0)).acknowledge();
    assertThat(result("at-least-once").evaluations()).isZero();

    script.process(0, 1);
    assertThat(result("at-least-once").evaluations()).isOne();
  }

  @Test
  void pendingWorkDelaysQuiescenceButIsNoViolation() {
    script.report(C1, new WorkPending(true)).report(R1, new WorkPending(false));
    assertThat(isQuiescent()).isFalse();
    assertThat(violationsAtRest()).isEmpty();

    script.report(C1, new WorkPending(false));
    assertThat(isQuiescent()).isTrue();
  }

  @Test
  void crashEndsPendingWork() {
    script.report(R1, new WorkPending(true)).crash(R1);
    assertThat(isQuiescent()).isTrue();
  }

  @Test
  void everyProcessedRecordNeedsAnOutput() {
    TopicPartition output = settings.withOutput().build().layout().partitions().get(2);
    ProducerEpoch source = new ProducerEpoch(P0.id(), 0);
    script.write(batch(0, 1)).process(0, 2).in(output).write(batch(source, 0));
    assertThat(violationsAtRest()).containsExactly("at-least-once", "catches-up");

    script.write(batch(source, 1));
    assertThat(violationsAtRest()).isEmpty();
  }

  @Test
  void asynchronousGroupThatNeverFinishesDoesNotCatchUp() {
    settings.group("async", true);
    script.write(batch(0)).report(R1, new WorkPending(true));
    assertThat(violationsAtRest()).containsExactly("catches-up");
  }

  @Test
  void runThatEndsBeforeQuiescenceChecksOnlyInPart() {
    script.write(batch(0)).process(0, 1);
    assertThat(result("at-least-once").why())
        .contains("waived because the run ended before quiescence");
  }

  @Test
  void outputsAreNotCheckedWithAcksOne() {
    settings.withOutput().producer("acks", Acks.LEADER);
    script.write(batch(0)).process(0, 1);
    assertThat(waiverAtRest("at-least-once"))
        .contains(
            "waived because the output records of a consumer group are not guaranteed, so they were not checked");
  }

  private boolean isQuiescent() {
    return replay().isQuiescent();
  }
}
