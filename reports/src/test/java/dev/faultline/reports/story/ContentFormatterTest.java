package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContentFormatterTest {
  private static final long RANDOM = -7_565_550_327_115_484_242L;
  private static final NodeId CLIENT = NodeId.of("c1");

  private record Session(NodeId client, long life) {}

  private record RequestId(Session session, long number) {}

  private record Executed(int op, RequestId id) implements Fact {}

  private record Write(NodeId client, RequestId id, long nonce, Optional<String> value) {}

  private record Entry(int index) {}

  private record Ship(List<Entry> entries) {}

  private final ContentFormatter formatter = new ContentFormatter(new Entry(7)::equals);

  private static RequestId id(long life) {
    return new RequestId(new Session(CLIENT, life), 3);
  }

  @Test
  void aRequestIdInAFactIsItsClientAndNumber() {
    assertThat(formatter.fact(new Executed(1, id(RANDOM)))).isEqualTo("executed (op 1, id c1#3)");
  }

  @Test
  void requestsOfDifferentSessionsStayDistinct() {
    assertThat(formatter.of(List.of(id(RANDOM), id(RANDOM + 1)))).isEqualTo("[c1#3, c1'#3]");
    assertThat(formatter.of(id(RANDOM))).isEqualTo("c1#3");
  }

  @Test
  void randomNumbersAndARepeatedClientAreOmitted() {
    assertThat(formatter.of(new Write(CLIENT, id(RANDOM), RANDOM, Optional.empty())))
        .isEqualTo("Write(c1#3, value none)");
  }

  @Test
  void aLongListIsAbbreviatedToItsRelevantElement() {
    Ship ship = new Ship(IntStream.range(0, 50).mapToObj(Entry::new).toList());

    assertThat(formatter.of(ship)).isEqualTo("Ship(entries [Entry(index 7) and 49 others])");
  }

  private record Lease(long until) {}

  @Test
  void aLeaseThatNeverEndsIsNotTakenForARandomNumber() {
    assertThat(new ContentFormatter(part -> false).of(new Lease(Long.MAX_VALUE)))
        .isEqualTo("Lease(until Long.MAX_VALUE)");
  }

  @Test
  void aLongStringIsCutBetweenCharacters() {
    assertThat(new ContentFormatter(part -> false).of("a" + "😀".repeat(40)))
        .isEqualTo("a" + "😀".repeat(29) + "…");
  }
}
