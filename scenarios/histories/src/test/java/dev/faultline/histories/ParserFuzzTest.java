package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ParserFuzzTest extends HistoryFileFixture {
  private static final int MUTANTS = Integer.getInteger("faultline.mutants", 300);
  private static final List<String> FRAGMENTS =
      List.of(
          "",
          "[",
          "]",
          "{",
          "}",
          "(",
          ")",
          "\"",
          "\\",
          "#",
          "#_",
          "#a ",
          "#{",
          ";",
          ":",
          ",",
          "\n",
          "\0",
          "nil",
          "null",
          "[]",
          "{}",
          "[nil nil]",
          "[1 nil]",
          "-1",
          "0",
          "1",
          "2",
          "1e999",
          "1e99999999999M",
          "99999999999999999999",
          "9223372036854775807",
          "ok",
          "info",
          "fail",
          "invoke",
          "\u001b");

  @Tag("system")
  @ParameterizedTest
  @EnumSource
  void mutatedSyntaxIsReadOrRefused(HistoryFormat format) {
    fuzz("cas-register", Samples.of(format));
  }

  @Tag("system")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cas-register   | 0 did cas [1 [0 2]]; 1 did read [1 2]
          multi-register | 0 did txn [[:write 1 2] [:read 2 0]]; 1 did txn [[:read 1 2]]
          kv             | 0 did get [1 nil]; 0 did append [1 2]; 1 did cas [1 [2 1]]
          queue          | 0 did enqueue 1; 0 did enqueue 2; 1 did dequeue 1; 1 did drain [2]
          set            | 0 did add 1; 1 did read [1]
          counter        | 0 did add 1; 1 did read 1
          list-append    | 0 did txn [[:append 1 2] [:r 1 [2]]]; 1 did txn [[:r 1 [2]]]
          rw-register    | 0 did txn [[:w 1 2] [:r 1 2]]; 1 did txn [[:r 1 2]]
          """)
  void mutatedValuesAreReadOrRefused(String model, String script) {
    fuzz(model, events(script));
  }

  /** Every mutant must get verdicts, or one short line that points into the file. */
  private void fuzz(String model, String original) {
    Random random = new Random(original.hashCode());
    HistoryReader reader = HistoryReader.of(model);
    int refused = 0;
    for (int i = 0; i < MUTANTS; i++) {
      String text = mutate(original, random);
      try {
        RecordedHistory history = reader.read(file(text));
        assertThat(history.models().stream().map(history::check)).isNotEmpty();
      } catch (HistoryInputException e) {
        refused++;
        assertThat(e.getMessage())
            .as(text)
            .doesNotContainPattern("\\p{Cc}|Exception|java\\.|Feature|\\d: null$");
        assertThat(e.line()).as(text).isBetween(1L, text.lines().count() + 1);
      } catch (RuntimeException e) {
        throw new AssertionError(text, e);
      }
    }
    assertThat(refused).isStrictlyBetween(0, MUTANTS);
  }

  private static String mutate(String text, Random random) {
    List<String> tokens = new ArrayList<>(List.of(text.split("(?=\\W)|(?<=\\W)")));
    do {
      int at = random.nextInt(tokens.size());
      String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
      switch (random.nextInt(8)) {
        case 0 -> tokens.subList(Math.max(at, tokens.size() / 2), tokens.size()).clear();
        case 1 -> Collections.swap(tokens, at, random.nextInt(tokens.size()));
        case 2 -> tokens.add(at, fragment);
        case 3 -> Collections.replaceAll(tokens, String.valueOf(random.nextInt(3)), fragment);
        default -> tokens.set(at, fragment);
      }
    } while (random.nextInt(3) == 0);
    return String.join("", tokens);
  }
}
