package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.LinearizationSearch.End;
import dev.faultline.service.KvModel;
import java.util.List;
import org.junit.jupiter.api.Test;

class BestFirstLinearizationSearchTest {
  private static final long LITTLE_MEMORY = 40_000;

  @Test
  void aLongHistoryPassesInLittleMemory() {
    assertThat(search("a", LITTLE_MEMORY)).isEqualTo(End.FOUND);
  }

  @Test
  void aSearchThatForgotItsChoicesProvesNoViolation() {
    assertThat(search("b", 1_000_000)).isEqualTo(End.EXHAUSTED);
    assertThat(search("b", LITTLE_MEMORY)).isEqualTo(End.GAVE_UP);
  }

  private static End search(String lastRead, long words) {
    Story story = new Story();
    for (int i = 0; i < 5_000; i++) {
      story.put("c1", "k", "a", i, i + 0.5);
    }
    story.got("c1", "k", lastRead, 5_000, 5_001);
    SubHistory<?, ?, ?> part = new SubHistory<>(new KvModel(), story.list(), List.of());
    return new BestFirstLinearizationSearch(
            part.number(true, words), new LinearizationSearchBudget(1_000_000, words))
        .run();
  }
}
