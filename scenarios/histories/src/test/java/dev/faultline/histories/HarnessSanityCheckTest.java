package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarnessSanityCheckTest extends HistoryFileFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register       | write 1             | read nil         | read 1
          cas-register   | write 1             | read nil         | cas [1 2]
          kv             | put [1 2]           | get [1 nil]      | get [1 2]
          multi-register | txn [[:w 1 2]]      | txn [[:r 1 nil]] | txn [[:r 1 2]]
          queue          | enqueue 1           | dequeue nil      | dequeue 1
          set            | add 1               | read []          | read [1]
          counter        | add 1               | read 0           | read 1
          list-append    | txn [[:append 1 2]] | txn [[:r 1 nil]] | txn [[:r 1 [2]]]
          rw-register    | txn [[:w 1 2]]      | txn [[:r 1 nil]] | txn [[:r 1 2]]
          """)
  void aPassWarnsUnlessAWriteWasObserved(String model, String write, String before, String after) {
    HistoryReport unread = read(model, events("0 did " + write)).check();
    assertThat(unread.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(unread.reason().orElseThrow()).contains("read anything", "add reads");
    assertThat(warnings(model, before, write)).anyMatch(each -> each.contains("their effect"));
    assertThat(warnings(model, before, write, after)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"rw-register", "multi-register"})
  void readingItsOwnWriteDoesNotCount(String model) {
    assertThat(warnings(model, "txn [[:w 1 2] [:r 1 2]]"))
        .anyMatch(each -> each.contains("their effect"));
  }

  @Test
  void aLockNeedsNoReads() {
    assertThat(warnings("mutex", "acquire nil", "release nil")).isEmpty();
  }

  @Test
  void valuesThatDifferOnlyInTypeAreNamed() {
    assertThat(warnings("list-append", "txn [[:append 0 1]]", "txn [[:r 0 [\"1\"]]]"))
        .contains(
            "The value \"1\" was read and 1 was written; their types differ, so they count as different values.");
  }

  private List<String> warnings(String model, String... operations) {
    return read(model, events("0 did " + String.join("; 0 did ", operations))).check().warnings();
  }
}
