package dev.faultline.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.histories.syntax.CharacterSource;
import dev.faultline.histories.syntax.JsonEntryReader;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.isolation.VersionOrderAssumption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares verdicts with those of Porcupine, Knossos and Elle on their own histories, and checks
 * that the default reports each of their violations.
 */
class PublishedHistoriesTest {
  private static final Path DATA =
      Path.of(System.getProperty("faultline.data", "../../../shared/data"));

  /** The violations that Elle misses at some level. Its tests often read values that none wrote. */
  private static final Map<String, String> MISSED =
      Map.of(
          "elle/rw-lost-update-test.jsonl", "garbage-read",
          "elle/rw-checker-test-read-doesn-t-return-what-was-just-been-written.jsonl",
              "garbage-read",
          "elle/rw-checker-test-g2-item.jsonl", "garbage-read",
          "elle/rw-checker-test-wfr.jsonl", "garbage-read",
          "elle/rw-checker-test-wfr-2.jsonl", "garbage-read",
          "elle/rw-checker-test-initial-state.jsonl", "fractured-read");

  @TestFactory
  Stream<DynamicTest> linearizabilityVerdictsAreThePublishedOnes() throws IOException {
    return cases(
        "index-linearizability.jsonl",
        119,
        entry -> {
          String model =
              entry.get("model").toString().replaceAll("^etcd-|-partitioned|-nopartition| .*", "");
          HistoryReader reader = HistoryReader.of(model);
          HistoryReport compatible = reader.jepsenCompatible().read(file(entry)).check();
          assertThat(compatible.verdict())
              .isEqualTo(entry.get("verdict").equals("Ok") ? Verdict.PASS : Verdict.VIOLATION);
          compareDefault(entry, compatible, reader.read(file(entry)).check());
        });
  }

  @TestFactory
  Stream<DynamicTest> isolationVerdictsAreThePublishedOnes() throws IOException {
    return cases(
        "index-elle.jsonl",
        32,
        entry -> {
          Map<?, ?> assumed = (Map<?, ?>) entry.get("assumptions");
          Set<VersionOrderAssumption> assumptions = EnumSet.allOf(VersionOrderAssumption.class);
          assumptions.removeIf(assumption -> !assumed.containsKey(assumption.key()));
          HistoryReader reader = HistoryReader.of((String) entry.get("kind")).assuming(assumptions);
          RecordedHistory compatible = reader.jepsenCompatible().read(file(entry));
          RecordedHistory strongest = reader.read(file(entry));
          ((Map<?, ?>) entry.get("models"))
              .forEach((level, expected) -> {
                HistoryReport report = compatible.check(model(level));
                compare(report, (Map<?, ?>) expected, entry.containsKey("note"));
                compareDefault(entry, report, strongest.check(model(level)));
              });
        });
  }

  private static void compareDefault(
      Map<?, ?> entry, HistoryReport compatible, HistoryReport report) {
    if (compatible.verdict() == Verdict.VIOLATION) {
      assertThat(report.verdict()).isEqualTo(Verdict.VIOLATION);
    } else if (report.verdict() == Verdict.VIOLATION) {
      assertThat(report.anomalyTypes())
          .as(report.model().key())
          .contains(MISSED.getOrDefault(entry.get("file"), "no other anomaly than Elle"));
    } else if (report.verdict() == Verdict.UNDECIDED) {
      assertThat(report.reason()).hasValue("no operation returned a result");
    }
  }

  private static void compare(HistoryReport report, Map<?, ?> expected, boolean namesVary) {
    String level = report.model().key();
    Verdict verdict =
        switch (expected.get("valid").toString()) {
          case "true" -> Verdict.PASS;
          case "false" -> Verdict.VIOLATION;
          default -> Verdict.UNDECIDED;
        };
    assertThat(report.verdict()).as(level).isEqualTo(verdict);
    if (namesVary) {
      return;
    }
    assertThat(Set.copyOf(report.anomalyTypes()))
        .as(level)
        .isEqualTo(Set.copyOf(ParsedValueHelpers.elements(expected.get("anomalies"))));
    if (expected.get("not") instanceof List<?> ruledOut) {
      assertThat(report.ruledOut())
          .as(level)
          .hasSameElementsAs(ruledOut.stream().map(PublishedHistoriesTest::model).toList());
    }
  }

  private static Stream<DynamicTest> cases(String index, int count, Consumer<Map<?, ?>> test)
      throws IOException {
    assumeTrue(Files.isDirectory(DATA), "the published data is not here");
    List<Map<?, ?>> entries = new ArrayList<>();
    try (CharacterSource text = new CharacterSource(Files.newInputStream(DATA.resolve(index)))) {
      JsonEntryReader.read(text, (entry, line) -> entries.add((Map<?, ?>) entry));
    }
    assertThat(entries).hasSizeGreaterThanOrEqualTo(count);
    return entries.stream()
        .map(
            entry -> DynamicTest.dynamicTest((String) entry.get("file"), () -> test.accept(entry)));
  }

  private static Path file(Map<?, ?> entry) {
    return DATA.resolve((String) entry.get("file"));
  }

  private static ConsistencyModel model(Object key) {
    return ConsistencyModel.named((String) key).orElseThrow();
  }
}
