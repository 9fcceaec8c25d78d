package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BadInputTest extends HistoryFileFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          register     | 0 did read 1; 0 ok read 1                 | 3 | expected an invocation by process 0
          register     | 0 invoke read nil; 0 invoke read nil      | 2 | two open operations
          register     | 0 invoke read nil; 0 ok write 1           | 2 | of the invocation on line 1
          register     | 0 invoke write 1; 0 ok write 2            | 2 | the same value as in the invocation
          register     | 0 invok read nil                          | 1 | did you mean 'invoke'?
          register     | 0 did wirte 1                             | 1 | did you mean 'write'?
          register     | 0 did write 1 2                           | 1 | one EDN value
          register     | 0 did cas [1 2]                           | 1 | --model cas-register
          register     | :c1 invoke read nil                       | 1 | integer as the process
          register     | 0 invoke read [1 nil]; 0 ok read [2 3]    | 2 | the same key as in the invocation
          cas-register | 0 did cas [1]                             | 1 | [expected new]
          counter      | 0 did add 1.5                             | 1 | integer
          counter      | 0 did add 9223372036854775807             | 1 | sum to less than
          set          | 0 did read 3                              | 2 | a collection
          kv           | 0 did get nil                             | 1 | the field 'key'
          list-append  | 0 did txn [[:r 1 2]]                      | 2 | a list or nil
          rw-register  | 0 invoke txn [[:w 1 2]]; 0 ok txn [[:w 1 3]] | 2 | the same step
          rw-register  | 0 invoke txn [[:r 1 nil]]; 0 ok txn [[:r 2 nil]] | 2 | the same step
          rw-register  | 0 did txn [[:w 1 2]]; 0 did txn [[:w 1 2]] | 3 | 2
          """)
  void locatesEventsOutsideTheModel(String model, String script, int line, String problem) {
    assertRefused(model, events(script), line, problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JEPSEN_JSON | "time":20},     | "time":20,        | 2 | malformed JSON
          JEPSEN_JSON | "value":2       | "vlaue":2         | 5 | 'value', got 'vlaue'
          JEPSEN_JSON | "time":40       | "value":1         | 5 | duplicate key
          JEPSEN_JSON | 40}]            | 40}] []           | 5 | the end of the file
          JEPSEN_EDN  | 7})             | 7}                | 5 | expected ')'
          JEPSEN_EDN  | 7})             | 7}) {}            | 5 | the end of the file
          JEPSEN_EDN  | :value nil      | :value            | 4 | even number of forms
          JEPSEN_EDN  | :value 2        | :value 2 :value 1 | 5 | Duplicate key
          ETCD_LOG    | :read   nil     | :read             | 4 | expected process, type
          FAULTLINE   | "read"          | "raed"            | 4 | did you mean 'read'?
          FAULTLINE   | {"value":"2"}   | {"v":"2"}         | 4 | Found[value]
          FAULTLINE   | Nanos":4        | Nanos":2          | 4 | at least 3
          FAULTLINE   | "id":5          | "id":0            | 4 | an id above that of the previous operation, 0
          """)
  void locatesMalformedEntries(
      HistoryFormat format, String from, String to, int line, String problem) {
    assertRefused("register", Samples.of(format).replace(from, to), line, problem);
  }

  @Test
  void refusesWhatIsNoHistory() throws IOException {
    assertRefused("kv", " \n", 0, "empty");
    assertRefused("kv", "; nothing", 1, "only comments");
    assertRefused("kv", "\nprotocol: raft", 2, "expected a history");
    HistoryReader reader = HistoryReader.of("register");
    assertThatThrownBy(() -> reader.read(folder.resolve("absent")))
        .hasMessageEndingWith("no such file");
    assertThatThrownBy(() -> reader.read(file(new byte[] {'[', '\n', -1})))
        .hasMessageEndingWith(":2: expected text in UTF-8");
    byte[] whole = gzip(Samples.of(HistoryFormat.JEPSEN_TEXT));
    assertThatThrownBy(() -> reader.read(file(Arrays.copyOf(whole, whole.length - 4))))
        .hasMessageEndingWith("truncated");
  }

  @Test
  void refusesSeveralKeysForOneRegister() {
    assertRefused(
        "register",
        "{:process 0 :type :invoke :f :read :key 1}\n{:process 1 :type :invoke :f :read :key 2}",
        2,
        "expected one key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"value\": ", "{:value "})
  void enforcesTheLimits(String start) {
    assertRefused("kv", start + "[".repeat(100_000), 1, "nesting");
    assertRefused("kv", start + "9".repeat(100_000) + "}", 1, "1000");
    assertRefused("kv", start + "#a ".repeat(100_000), 1, "malformed");
    assertRefused("kv", start + " ".repeat(16_100_000), 1, "at most 16000000 characters");
  }
}
