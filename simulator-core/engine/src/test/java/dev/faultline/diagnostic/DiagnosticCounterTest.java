package dev.faultline.diagnostic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosticCounterTest {
  private static final DiagnosticType LAG =
      new DiagnosticType("store/lag", Diagnostic.Kind.DIFFERENCE, "Lag.");

  private static List<String> merged(List<List<Diagnostic>> runs) {
    DiagnosticCounter counter = new DiagnosticCounter();
    runs.forEach(counter::add);
    return counter.merged().stream().map(Diagnostic::text).toList();
  }

  @Test
  void theSameTextInEveryRunStandsAlone() {
    assertThat(merged(List.of(List.of(LAG.of("slow")), List.of(LAG.of("slow")))))
        .containsExactly("slow");
  }

  @Test
  void textsOfOneIdAndSubjectAreCountedTogether() {
    Diagnostic ofN2 = LAG.of("n2 is slow").withSubject("n2");

    assertThat(merged(List.of(List.of(LAG.of("slow"), ofN2), List.of(LAG.of("late")), List.of())))
        .containsExactly("in 2 of 3 runs, such as: slow", "in 1 of 3 runs: n2 is slow");
  }

  @Test
  void oneOtherTextBetweenEqualOnesMakesTheFirstAnExample() {
    List<Diagnostic> slow = List.of(LAG.of("slow"));

    assertThat(merged(List.of(slow, List.of(LAG.of("late")), slow)))
        .containsExactly("in 3 of 3 runs, such as: slow");
  }

  @Test
  void severalInOneRunAreAllKept() {
    assertThat(merged(List.of(List.of(LAG.of("slow"), LAG.of("late")))))
        .containsExactly("slow", "late");
  }

  @Test
  void plainNotesAreMergedIfOnlyTheirNumbersDiffer() {
    DiagnosticType note = CommonDiagnostics.NOTE;

    assertThat(
            merged(
                List.of(
                    List.of(note.of("1 200 lost")),
                    List.of(note.of("no leader"), note.of("3 lost")))))
        .containsExactly("in 2 of 2 runs, such as: 1 200 lost", "in 1 of 2 runs: no leader");
  }
}
