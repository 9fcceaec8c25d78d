package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.histories.syntax.EdnEntryReader;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordDecoderTest {
  sealed interface Reply {}

  record Yes() implements Reply {}

  record No() implements Reply {}

  record Lease(
      NodeId holder,
      Duration left,
      Verdict state,
      Map<Integer, Set<Double>> shares,
      Optional<Reply> next)
      implements Reply {}

  @Test
  void decodesTheTypesThatUsersServicesMayReturn() {
    assertThat(decode("{:holder :n1 :left 1.000001 :state :PASS :shares {:7 [0.5]} :next nil}"))
        .isEqualTo(
            new Lease(
                NodeId.of("n1"),
                Duration.ofNanos(1_000_001),
                Verdict.PASS,
                Map.of(7, Set.of(0.5)),
                Optional.empty()));
  }

  @Test
  void doesNotChooseBetweenRecordsWithTheSameFields() {
    assertThatThrownBy(() -> decode("{}")).hasMessageContaining("exactly one of Yes[], No[]");
  }

  private static Object decode(String edn) {
    return RecordDecoder.result(Reply.class, new EdnEntryReader().parse(edn, 1), null);
  }
}
