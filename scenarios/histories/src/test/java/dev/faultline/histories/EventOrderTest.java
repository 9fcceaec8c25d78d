package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories whose times or indexes contradict their lines. */
class EventOrderTest extends HistoryFileFixture {
  private static final HistoryReader REGISTER = HistoryReader.of("register");
  private static final String EDN = "{:process $1, :type :$2, :f :$3, :value $4, :FIELD $5}";
  private static final String JSON =
      "{\"process\": $1, \"type\": \"$2\", \"f\": \"$3\", \"value\": $4, \"FIELD\": $5}";

  /** A write of 1 from 10 to 20, then in the file a write of 2 and a read, at these four times. */
  private static String history(String format, String field, int read, String times) {
    String[] at = times.split(" ", -1);
    return Stream.of(
            "0 invoke write 1 10",
            "0 ok write 1 20",
            "0 invoke write 2 " + at[0],
            "0 ok write 2 " + at[1],
            "1 invoke read 0 " + at[2],
            "1 ok read " + read + " " + at[3])
        .map(event -> event.replaceAll("(.+) (.+) (.+) (.+) (.+)", format.replace("FIELD", field)))
        .collect(Collectors.joining("\n"));
  }

  private Verdict verdict(HistoryReader reader, String text) {
    return reader.read(file(text)).check().verdict();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "logged at completion,  1, 40 50 30 60,           VIOLATION, PASS,      UNDECIDED",
    "read from the future,  2, 50 60 30 40,           PASS,      VIOLATION, UNDECIDED",
    "fractions,             1, 30.4 30.5 30.3 31,     VIOLATION, PASS,      UNDECIDED",
    "jitter in a pass,      2, 30 41 40 50,           PASS,      PASS,      PASS",
    "jitter in a violation, 3, 30 41 40 50,           VIOLATION, VIOLATION, VIOLATION",
    "a coarse clock,        1, 30 40 40 50,           VIOLATION, PASS,      VIOLATION"
  })
  void aContradictionLeavesTheVerdictOpenOnlyIfItChangesIt(
      String name, int read, String times, Verdict byLines, Verdict byField, Verdict byDefault) {
    for (String format : new String[] {EDN, JSON}) {
      for (EventOrder field : new EventOrder[] {EventOrder.TIME, EventOrder.INDEX}) {
        String text = history(format, field.key(), read, times);

        assertThat(verdict(REGISTER, text)).isEqualTo(byDefault);
        assertThat(verdict(REGISTER.withOrder(EventOrder.LINES), text)).isEqualTo(byLines);
        assertThat(verdict(REGISTER.jepsenCompatible(), text)).isEqualTo(byLines);
        assertThat(verdict(REGISTER.withOrder(field), text)).isEqualTo(byField);
      }
    }
  }

  /** By time, the last read overlaps the write, whose completion is not the last in the file. */
  @Test
  void anInvocationIsComparedWithEveryEarlierCompletion() {
    String text =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :time 10}
        {:process 1, :type :invoke, :f :read, :value nil, :time 11}
        {:process 0, :type :ok, :f :write, :value 1, :time 40}
        {:process 1, :type :ok, :f :read, :value nil, :time 20}
        {:process 2, :type :invoke, :f :read, :value nil, :time 30}
        {:process 2, :type :ok, :f :read, :value nil, :time 50}
        """;

    assertThat(verdict(REGISTER, text)).isEqualTo(Verdict.UNDECIDED);
    assertThat(verdict(REGISTER.withOrder(EventOrder.LINES), text)).isEqualTo(Verdict.VIOLATION);
    assertThat(verdict(REGISTER.withOrder(EventOrder.TIME), text)).isEqualTo(Verdict.PASS);
  }

  @Test
  void theReasonNamesTheLineAndBothChoices() {
    RecordedHistory history = read("register", history(EDN, "time", 1, "40 50 30 60"));
    HistoryReport report = history.check();

    assertThat(report.reason().orElseThrow())
        .contains("line 5", "--order lines gives 'violation'", "--order time gives 'pass'");
    assertThat(report.findings()).isEmpty();
    assertThat(history.staleness()).isEmpty();
  }

  @Test
  void operationsInTheOrderOfTimeKeepTheirLines() {
    RecordedHistory history =
        REGISTER.withOrder(EventOrder.TIME).read(file(history(EDN, "time", 1, "40 50 30 60")));

    assertThat(history.operations()).map(history::line).containsExactly(1L, 5L, 3L);
    assertThat(history.hasRealTimes()).isTrue();
    assertThat(history.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "40 30 50 60,  4, a completion after its invocation on line 3",
    "15 30 50 60,  3, the operation of the same process on line 1",
    "40 50 30 nil, 6, a field 'time' of at least 0 in every event"
  })
  void timesThatGiveNoOrderCannotBeChosen(String times, int line, String problem) {
    String text = history(EDN, "time", 2, times);

    assertThat(verdict(REGISTER, text)).isEqualTo(Verdict.UNDECIDED);
    assertThat(verdict(REGISTER.withOrder(EventOrder.LINES), text)).isEqualTo(Verdict.PASS);
    assertThatThrownBy(() -> verdict(REGISTER.withOrder(EventOrder.TIME), text))
        .isInstanceOf(HistoryInputException.class)
        .hasMessageContainingAll(":" + line + ": ", problem);
  }

  @ParameterizedTest
  @CsvSource({"FAULTLINE, LINES, only its times", "JEPSEN_TEXT, TIME, a field 'time'"})
  void anOrderThatTheFormatLacksIsRefused(HistoryFormat format, EventOrder order, String problem) {
    assertThatThrownBy(() -> verdict(REGISTER.withOrder(order), Samples.of(format)))
        .isInstanceOf(HistoryInputException.class)
        .hasMessageContaining(problem);
  }
}
