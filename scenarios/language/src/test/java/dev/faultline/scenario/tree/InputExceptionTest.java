package dev.faultline.scenario.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a user reads about input that cannot be used. */
class InputExceptionTest {
  @Test
  void aLongListLosesItsMiddleAndKeepsWhatWasMeant() {
    String hint = ", got 'Decison'; did you mean 'Decision'?";
    String line =
        new InputException(new Place("a.yaml", 1, 2), "expected " + "Word, ".repeat(200) + hint)
            .line();

    assertThat(line).hasSizeLessThan(700).startsWith("a.yaml:1:2: expected Word, ").endsWith(hint);
  }

  @Test
  void aLongListIsCutBetweenWords() {
    String list = "write_request_timeout, ".repeat(60).strip();
    assertThat(new InputException(new Place("a.yaml", 1, 2), list).problem().split(" ", -1))
        .containsOnly("write_request_timeout,", "…");
  }
}
