package dev.faultline.testkit.scripted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scripted.Findings.Figure;
import dev.faultline.testkit.scripted.Findings.Grade;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each figure is within one arrival gap of a random script, or is reported as not measurable. */
class ScriptedFiguresTest {
  /** The figures that are decided by a significance test, and so have a rate of errors. */
  private static final Set<Figure> ESTIMATED =
      Set.of(Figure.OUTAGE, Figure.OUTAGE_SUBJECT, Figure.RECOVER, Figure.LOST);

  @Test
  @Tag("system")
  void figuresFollowTheScript() {
    Findings findings = compare(1, 70);

    assertThat(findings.mismatches()).isEmpty();
    assertMostAreMeasured(findings);
  }

  /**
   * Among many scripts, some error rates produce by chance what an outage or an earlier recovery
   * would. {@code -Dfaultline.scripts.first=SEED} draws other scripts.
   */
  @Test
  @Tag("nightly")
  void estimatesAreRarelyWrongAndCountsNever() {
    int scripts = 2_000;
    Findings findings = compare(Long.getLong("faultline.scripts.first", 100_001), scripts);

    assertThat(findings.mismatches()).allMatch(mismatch -> ESTIMATED.contains(mismatch.figure()));
    assertThat(findings.share(Figure.OUTAGE, Grade.MISSED)).as("%s", findings).isLessThan(0.002);
    assertThat(findings.share(Figure.OUTAGE, Grade.FALSE)).as("%s", findings).isLessThan(0.01);
    assertThat(findings.scriptsWithMismatch()).as("%s", findings).isLessThan(scripts * 3 / 100);
    assertMostAreMeasured(findings);
  }

  private static Findings compare(long firstSeed, int scripts) {
    Findings findings = new Findings();
    LongStream.range(firstSeed, firstSeed + scripts)
        .forEach(seed -> RunComparison.compare(ScriptGenerator.generate(seed), findings));
    return findings;
  }

  private static void assertMostAreMeasured(Findings findings) {
    assertThat(findings.share(Figure.OUTAGE, Grade.RIGHT)).as("%s", findings).isGreaterThan(0.85);
    assertThat(findings.share(Figure.RECOVER, Grade.RIGHT)).as("%s", findings).isGreaterThan(0.85);
  }
}
