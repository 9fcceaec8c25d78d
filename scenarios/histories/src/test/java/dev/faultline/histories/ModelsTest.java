package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.Verdict;
import dev.faultline.isolation.VersionOrderAssumption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelsTest extends HistoryFileFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register        | 0 did write 1; 1 did read ?                               | 1      | "1"
          register        | 0 did write 1; 1 did read ?                               | 1      | nil
          register        | 0 did write #{1 2}; 1 did read ?                          | #{2 1} | [1 2]
          register        | 0 did write [1 2]; 1 invoke read nil; 1 ok read ?         | [1 2]  | [2 2]
          register        | 0 invoke write 0; 0 ? write 0; 1 did read 0               | info   | fail
          register        | 0 invoke write 1; 1 did read nil; 1 did read ?            | 1      | 0
          register        | 0 did write [:a 1]; 0 did read [? nil]                    | :b     | :a
          cas-register    | 0 did cas [nil 1]; 0 did cas [? 2]                        | 1      | nil
          cas-register    | 0 did write [7 1]; 0 did cas [? [1 2]]                    | 7      | 8
          multi-register  | 0 did txn [[:write :x 1]]; 0 did txn [[:read ? 0]]        | :y     | :x
          multi-register  | 0 did write [7 [[:w :x 1]]]; 0 did read [? [[:r :x 1]]]   | 7      | 8
          mutex           | 0 did acquire nil; 1 did ? nil                            | release | acquire
          kv              | 0 did get [:k nil]; 0 did append [:k "a"]; 0 did get [:k ?] | "a"  | ""
          queue           | 0 did enqueue 1; 0 did enqueue 2; 1 did dequeue ?         | 1      | 2
          queue           | 0 did enqueue 1; 0 did enqueue 2; 1 did drain ?           | [1 2]  | [1]
          unordered-queue | 0 did enqueue 1; 0 did enqueue 2; 1 did dequeue ?         | 2      | nil
          unordered-queue | 0 did enqueue 1; 1 invoke drain nil; 0 did dequeue nil; 0 did enqueue 2; 1 ok drain ? | #{1 2} | [2 1]
          unordered-queue | 0 did enqueue 2; 1 invoke drain nil; 0 did dequeue nil; 0 did enqueue 1; 1 ok drain ? | #{1 2} | [1 2]
          set             | 0 did add 1; 0 did add 2; 1 did read ?                    | #{2 1} | [1]
          set             | 0 did broadcast 1; 1 did read ?                           | [1]    | []
          counter         | 0 did add 5; 0 did add -2; 1 did read ?                   | 3      | 5
          list-append     | 0 did txn [[:append 1 1]]; 1 did txn [[:r 1 ?]]           | [1]    | [1 1]
          rw-register     | 0 did txn [[:w 1 1]]; 1 did txn [[:r 1 ?]]                | 1      | nil
          """)
  void oneValueDecidesTheVerdict(String model, String script, String good, String bad) {
    assertThat(read(model, events(script.replace("?", good))).check().verdict())
        .isEqualTo(Verdict.PASS);
    assertThat(read(model, events(script.replace("?", bad))).check().verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register       | 0 did read 0                                | nil    | VIOLATION
          register       | 0 did read 3; 0 did write 1; 0 did read 1   | 3      | PASS
          multi-register | 0 did txn [[:read :x 2]]                    | {:x 2} | PASS
          rw-register    | 0 did txn [[:r :x 2] [:w :x 3]]             | 2      | PASS
          rw-register    | 0 did txn [[:r :x 2] [:r :y nil]]           | {:x 2} | PASS
          rw-register    | 0 did txn [[:r :x nil]]                     | 2      | VIOLATION
          counter        | 0 did add 1; 0 did read 6                   | 5      | PASS
          """)
  void theInitialValueChangesTheVerdict(
      String model, String script, String initial, Verdict verdict) {
    Path file = file(events(script));
    assertThat(HistoryReader.of(model).read(file).check().verdict()).isNotEqualTo(verdict);
    assertThat(HistoryReader.of(model).withInitial(initial).read(file).check().verdict())
        .isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 did read 0                                    | guessed the initial value 0
          0 did write 1; 0 invoke read 1; 1 invoke read 1 | line 3: this operation and 1 more never
          0 did read [1 nil]                              | jepsen.independent
          0 invoke write 1; 0 info write 1; 0 did read 1  | line 3: a process continues
          """)
  void everyGuessIsTold(String script, String warning) {
    assertThat(read("register", events(script)).warnings())
        .singleElement()
        .asString()
        .contains(warning);
  }

  @ParameterizedTest
  @CsvSource({"register, write, nil", "set, add, []", "counter, add, 0"})
  void checksWeakerModels(String model, String write, String unwritten) {
    String script = "0 did " + write + " 1; ? did read " + unwritten;
    RecordedHistory others = read(model, events(script.replace('?', '1')));
    RecordedHistory own = read(model, events(script.replace('?', '0')));
    for (ConsistencyModel weaker :
        List.of(ConsistencyModel.SEQUENTIAL, ConsistencyModel.READ_YOUR_WRITES)) {
      assertThat(others.check(weaker).verdict()).isEqualTo(Verdict.PASS);
      assertThat(own.check(weaker).verdict()).isEqualTo(Verdict.VIOLATION);
    }
  }

  @Test
  void aCounterDoesNotConvergeOnAValueThatIsNoSumOfItsAdditions() {
    String script = "0 did add 2; 2 did add 1; 1 invoke add 5; 1 info add 5; 0 did read ?";
    HistoryReader reader = HistoryReader.of("counter").withSettleTime(Duration.ZERO);

    assertThat(Stream.of("3", "8", "4", "6"))
        .map(value -> reader.read(file(events(script.replace("?", value)))))
        .map(history -> history.check(ConsistencyModel.EVENTUAL).anomalyTypes())
        .containsExactly(List.of(), List.of(), List.of("garbage-read"), List.of("lost-write"));
  }

  @Test
  void theInitialValueOfARegisterIsItsFirstVersion() {
    HistoryReader reader = HistoryReader.of("rw-register").withInitial("0");
    Path stale = file(events("0 did txn [[:w :x 1]]; 1 did txn [[:r :x 0]]"));
    assertThat(reader.read(stale).check().anomalyTypes()).containsExactly("G-single-item-realtime");

    assertThatThrownBy(reader.read(file(events("0 did txn [[:w :x 0]]")))::check)
        .hasMessageEndingWith(":1: expected unique writes, but 0 is the initial value of key x");
  }

  @Test
  void optionsReachTheCheckers() {
    Path file =
        file(events("0 did write 1; 0 did write 2; 0 did write 1; 0 did read 1; 1 did read 1"));
    HistoryReader reader = HistoryReader.of("register");
    assertThat(reader.withMaxSteps(1).read(file).check().verdict()).isEqualTo(Verdict.UNDECIDED);
    file = file(events("0 did write 1; 0 did read 1; 1 did read nil"));
    assertThat(
            reader
                .withSettleTime(Duration.ZERO)
                .read(file)
                .check(ConsistencyModel.EVENTUAL)
                .verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void refusesOptionsWithoutEffect() {
    HistoryReader mutex = HistoryReader.of("mutex");
    assertThatThrownBy(mutex::exhaustive)
        .hasMessage("--exhaustive has no effect on the model mutex");
    assertThatThrownBy(() -> mutex.withInitial("1")).hasMessageStartingWith("--initial has no");
    assertThatThrownBy(() -> mutex.assuming(Set.of(VersionOrderAssumption.WFR_KEYS)))
        .hasMessageStartingWith("--assume has no");
    assertThatThrownBy(() ->
            HistoryReader.of("register")
                .withInitial("1")
                .read(file(Samples.of(HistoryFormat.FAULTLINE))))
        .hasMessageEndingWith("--initial has no effect on the history of a run");
    assertThatThrownBy(() -> HistoryReader.of("mutx"))
        .hasMessageEndingWith("did you mean 'mutex'?");
  }

  @Test
  void findingsDoNotNameTheOnlyRegister() {
    RecordedHistory history = read("register", events("0 did write 1; 0 did read nil"));
    assertThat(history.check().findings().getFirst().witnesses())
        .flatMap(Finding.Witness::steps)
        .containsExactly("wrote 1", "read nil");
  }
}
