package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Verdict;
import dev.faultline.consistency.Staleness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WeakerModelsTest extends HistoryFileFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cas-register   | MONOTONIC_READS  | 0 did write 1; 1 did cas [1 2]; 2 did read 2; 2 did read ?   | 2 | 1
          kv             | READ_YOUR_WRITES | 0 did get [:k nil]; 0 did append [:k "a"]; ? did get [:k ""] | 1 | 0
          multi-register | CAUSAL           | 0 did txn [[:write :x 1] [:write :y 1]]; 1 did txn [[:read :x ?] [:read :y 0]] | 0 | 1
          multi-register | CAUSAL           | 0 did txn [[:write :x 1] [:write :x 2]]; 1 did txn [[:read :x ?]] | 2 | 1
          multi-register | SEQUENTIAL       | 0 did txn [[:read :x 0] [:write :x 1] [:read :x ?]]         | 1 | 0
          set            | MONOTONIC_WRITES | 0 did add 1; 0 did add 2; 1 did read [?]                    | 1 | 2
          set            | MONOTONIC_READS  | 0 did add 1; 1 did add 1; 2 did read [1]; ? did read []     | 3 | 2
          set            | SEQUENTIAL       | 0 did add 1; 1 did add 2; 2 did read [1]; 3 did read [?]    | 1 | 2
          counter        | CAUSAL           | 0 did add 5; 1 did read 5; 1 did add 2; 1 did read ?        | 7 | 5
          mutex          | SEQUENTIAL       | 0 did acquire nil; ? did acquire nil; 0 did release nil     | 1 | 0
          queue          | SEQUENTIAL       | 0 did enqueue 1; ? did enqueue 2; 2 did drain [2 1]         | 1 | 0
          queue          | SEQUENTIAL       | 0 did enqueue 1; 0 did enqueue 2; 1 invoke ? nil; 2 did dequeue nil; 0 did dequeue nil | drain | dequeue
          """)
  void oneValueDecidesTheVerdict(
      String type, ConsistencyModel model, String script, String good, String bad) {
    assertThat(read(type, events(script.replace("?", good))).check(model).verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(read(type, events(script.replace("?", bad))).check(model).verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aCounterIsStaleByTheIncrementsThatItLacks() {
    String script = "0 did add 1; 0 did add 1; 0 did add 1; 1 did read 1; 1 did read 3";
    Staleness staleness = read("counter", events(script)).staleness().orElseThrow();
    assertThat(staleness.staleShare()).isEqualTo(0.5);
    assertThat(staleness.versions().max()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "1 did write [:y 1]; 0 did read [:y nil]; 1 did read [:x nil], SEQUENTIAL, UNDECIDED",
    "1 did write [:y 1]; 0 did read [:y nil]; 1 did read [:x nil], READ_YOUR_WRITES, PASS",
    "1 did read [:x nil]; 1 did write [:y 1]; 0 did read [:y nil], SEQUENTIAL, PASS",
    "0 did read [:y nil]; 1 did write [:y 1]; 1 did read [:x 1], SEQUENTIAL, PASS"
  })
  void independentKeysPassOnlyIfTheWholeHistoryDoes(
      String script, ConsistencyModel model, Verdict verdict) {
    assertThat(read("register", events("0 did write [:x 1]; " + script)).check(model).verdict())
        .isEqualTo(verdict);
  }
}
