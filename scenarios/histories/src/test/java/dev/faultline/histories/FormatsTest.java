package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FormatsTest extends HistoryFileFixture {
  @ParameterizedTest
  @EnumSource
  void detectsTheFormatInEveryEncoding(HistoryFormat format) throws IOException {
    String text = Samples.of(format);
    ByteArrayOutputStream twoMembers = new ByteArrayOutputStream();
    twoMembers.write(gzip(text.substring(0, 3)));
    twoMembers.write(gzip(text.substring(3)));
    for (byte[] bytes :
        List.of(
            text.stripTrailing().getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + text.replace("\n", "\r\n") + "\r\n").getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE),
            gzip(text),
            twoMembers.toByteArray())) {
      RecordedHistory history = HistoryReader.of("register").read(file(bytes));
      assertThat(history.format()).contains(format);
      assertThat(history.operations()).hasSize(2);
      assertThat(history.line(history.operations().getLast())).isEqualTo(4);
      assertThat(history.warnings()).isEmpty();
      assertThat(history.check().verdict()).isEqualTo(Verdict.VIOLATION);
    }
  }

  @Test
  void usesTimesOnlyIfTheyAgreeWithTheOrderOfTheFile() {
    String stale = Samples.of(HistoryFormat.JEPSEN_JSON).replace("\"value\":2", "\"value\":null");
    RecordedHistory timed = read("register", stale);
    assertThat(timed.hasRealTimes()).isTrue();
    assertThat(timed.staleness().orElseThrow().ageNanos().max()).isEqualTo(10);

    RecordedHistory skewed = read("register", stale.replace("30", "20"));
    assertThat(skewed.hasRealTimes()).isFalse();
    assertThat(skewed.warnings().getFirst()).startsWith("line 4: the field 'time' does not follow");
    assertThat(skewed.check().verdict()).isEqualTo(Verdict.VIOLATION);
  }

  @ParameterizedTest
  @CsvSource({"unknown, PASS", "failed, VIOLATION"})
  void aWriteInARunMayBeReadUnlessItFailed(String outcome, Verdict verdict) {
    String text =
        Samples.of(HistoryFormat.FAULTLINE)
            .replace("\"value\":\"1\"", "\"value\":\"2\"")
            .replace("\"ok\",\"result\":{}", "\"" + outcome + "\"");
    assertThat(read("register", text).check().verdict()).isEqualTo(verdict);
  }

  @Test
  void aFailedCasComparedOnlyInEtcdLogs() {
    Path file = file(events("0 did write 1; 0 invoke cas [1 2]; 0 fail cas [1 2]"));
    HistoryReader reader = HistoryReader.of("cas-register");
    assertThat(reader.read(file).check().verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(reader.withFormat(HistoryFormat.ETCD_LOG).read(file).check().verdict())
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void completionsAloneAreConcurrent() {
    String text =
        "{:process 0 :type :ok :value [[:r :x [1]]]}\n{:process 0 :type :ok :value [[:append :x 1]]}";
    assertRefused("list-append", text, 1, "--completions-only");
    assertThat(HistoryReader.of("list-append").completionsOnly().read(file(text)).check().verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void aHistoryWithoutOperationsIsUndecided() {
    HistoryReport report = read("mutex", "[{:process :nemesis :type :info :f :kill}]").check();
    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.reason()).hasValue("no operation returned a result");
  }

  @Test
  void anErrorInATextLogMaySpanLines() {
    String start =
        """
        :nemesis\t:info\t[:disk :fill]\tnil\tindeterminate: exit status 1
        STDERR:
        0\t:invoke\t:write\t1
        0\t:info\t:write\t1\tERROR: deadlock
          Detail: blocked by process 7
        """;
    assertThat(read("register", start + events("1 did read 1")).operations()).hasSize(2);
    assertRefused("register", start + "1\t:inv", 6, "expected process");
    assertRefused("register", start + "1 invoke :read nil", 6, "expected process");
    assertRefused("register", start + events("1 did read 1") + "Detail", 8, "expected process");
  }
}
