package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.BalancerMessage.Call;
import dev.faultline.random.KeyedRandom;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateFilterTest {
  private static final NodeId SENDER = NodeId.of("c1");

  private final DuplicateFilter duplicates = new DuplicateFilter();

  private boolean isFirst(int session, long sequence) {
    return duplicates.isFirstCopy(
        SENDER,
        new Call(
            new RequestPayload(
                new RequestId(SENDER, session, sequence), 0, 0, Priority.NORMAL, Sizes.NONE),
            session,
            sequence,
            0,
            0));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40})
  void agreesWithASetWhateverIsLostCopiedOrOvertaken(int copies) {
    RandomGenerator random = new KeyedRandom(1);
    Set<List<Number>> seen = new HashSet<>();
    for (int i = 0; i < 3000 * copies; i++) {
      int session = random.nextInt(2);
      long sequence = Math.max(1, i / copies - random.nextInt(50));
      assertThat(isFirst(session, sequence)).isEqualTo(seen.add(List.of(session, sequence)));
    }
  }

  @Test
  void whatHasLeftTheWindowIsNeverTakenAgain() {
    long far = 5L * DuplicateFilter.WINDOW;

    assertThat(LongStream.of(2, far, far - 1, 2, far).mapToObj(sequence -> isFirst(0, sequence)))
        .containsExactly(true, true, true, false, false);
  }

  @Test
  void aCallIsTakenOnceWhileLessThanHalfAWindowHasOvertakenIt() {
    int half = DuplicateFilter.WINDOW / 2;
    for (long first = 2; first < 8L * half; first += half - 1) {
      assertThat(
              LongStream.of(first + half, first, first, first + half)
                  .mapToObj(each -> isFirst(0, each)))
          .containsExactly(true, true, false, false);
    }
  }

  @Test
  void aLostCallIsGivenUpAfterAWindowOfLaterOnes() {
    assertThat(LongStream.of(DuplicateFilter.WINDOW + 1, 1).mapToObj(each -> isFirst(0, each)))
        .containsExactly(true, false);
  }
}
