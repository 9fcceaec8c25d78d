package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
  private static final NodeNames NAMES =
      new NodeNames(Map.of(NodeId.of("n1"), "payment", NodeId.of("n2"), "n1"));

  @Test
  void wholeIdsAreReplacedOnce() {
    assertThat(NAMES.in("n1 | n2 n3, n1->n3, n1."))
        .isEqualTo("payment | n1 n3, payment->n3, payment.");
  }

  @Test
  void longerWordsStay() {
    String text = "n10 an1 n1-7 ballot 1.n1 " + "n".repeat(100);

    assertThat(NAMES.in(text)).isEqualTo(text);
  }
}
