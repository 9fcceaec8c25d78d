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
  private static final Set<Figure> NEVER_WRONG =
      Set.of(Figure.REASONS, Figure.LASTING_LATENCY, Figure.WITHOUT_HISTORY);

  @Test
  @Tag("system")
  void figuresFollowTheScript() {
    Findings findings = compare(1, 70);

    assertThat(findings.mismatches()).isEmpty();
    assertMostAreMeasured(findings);
  }

  /** In these, a slowdown delays all clients of a closed loop at once, and outlasts its fault. */
  @Test
  @Tag("system")
  void clientsThatAreSlowInStepHaveNoOutage() {
    assertThat(compare(200_825, 1).mismatches()).isEmpty();
    assertThat(compare(201_397, 1).mismatches()).isEmpty();
  }

  /**
   * Bounds the rates of mismatches, which cannot all be zero: by chance, some error rates produce
   * what an outage or an earlier recovery would. {@code -Dfaultline.scripts.first=SEED} draws other
   * scripts.
   */
  @Test
  @Tag("nightly")
  void figuresRarelyContradictManyScripts() {
    int scripts = 2_000;
    Findings findings = compare(Long.getLong("faultline.scripts.first", 200_001), scripts);

    assertThat(findings.mismatches())
        .noneMatch(mismatch -> NEVER_WRONG.contains(mismatch.figure()));
    for (Figure figure : Figure.values()) {
      double limit = figure == Figure.RECOVER ? 0.015 : figure == Figure.OUTAGE ? 0.008 : 0.003;
      assertThat(findings.share(figure, Grade.WRONG)).as("%s", findings).isLessThan(limit);
      assertThat(findings.share(figure, Grade.MISSED)).as("%s", findings).isLessThan(0.003);
      assertThat(findings.share(figure, Grade.FALSE)).as("%s", findings).isLessThan(0.005);
    }
    assertThat(findings.scriptsWithMismatch()).as("%s", findings).isLessThan(scripts * 4 / 100);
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
