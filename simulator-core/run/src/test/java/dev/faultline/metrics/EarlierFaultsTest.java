package dev.faultline.metrics;

import static dev.faultline.metrics.Behaviour.failing;
import static dev.faultline.metrics.Behaviour.repeating;
import static dev.faultline.metrics.Behaviour.stalling;
import static dev.faultline.metrics.Behaviour.taking;
import static dev.faultline.metrics.Behaviour.timingOut;
import static dev.faultline.metrics.Gates.requestsLost;
import static dev.faultline.metrics.Gates.why;
import static dev.faultline.metrics.ScriptedRun.run;
import static dev.faultline.metrics.ScriptedRun.span;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which faults get a rerun, and which figures are marked for the lack of one. */
class EarlierFaultsTest {
  private static List<Integer> withOwnRerun(ScriptedRun run) {
    Ending ending = run.ending();
    ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
    EarlierFaults earlier =
        new EarlierFaults(
            ending.faults(), levels.faults(), levels, ending.readings().symptoms().executedTwice());
    return IntStream.range(0, ending.faults().size()).filter(earlier::hasOwnRerun).boxed().toList();
  }

  private static List<Boolean> shared(ScriptedRun run) {
    Ending ending = run.ending();
    return FaultImpact.of(ending).stream()
        .map(impact -> FaultImpactAnalysis.isShared(impact, ending))
        .toList();
  }

  /** The first fault is a crash from 1 to 2 s. */
  @ParameterizedTest
  @CsvSource({
    "a.2, crash, 1999, true",
    "a.2, crash, 2000, false",
    "b, crash, 2999, true",
    "b, crash, 3000, false",
    "b, pause, 6000, true"
  })
  void aFaultGetsARerunDuringAnotherAfterAnotherKindOrJustAfterAnotherRule(
      String id, String kind, long from, boolean hasRerun) {
    ScriptedRun run =
        run()
            .fault(span("a.1", "crash", 1000, 2000))
            .fault(span(id, kind, from, 7000), failing(6500, 6510));

    assertThat(withOwnRerun(run)).hasSize(hasRerun ? 1 : 0);
  }

  @Test
  void aFaultGetsARerunInADipButNotAfterIt() {
    assertThat(withOwnRerun(run().crash(1000, 2000, failing(1000, 4500)).crash(4000, 5000)))
        .containsExactly(1);
    assertThat(
            withOwnRerun(
                run()
                    .crash(1000, 2000, stalling(1000, 4000))
                    .crash(4000, 5000, failing(4500, 4510))))
        .isEmpty();
  }

  @Test
  void onlyAFaultWithSomethingToAttributeGetsARerun() {
    for (Behaviour bad :
        List.of(
            failing(4900, 4910),
            taking(2500, 2510, 150),
            timingOut(1490, 1500, 20),
            repeating(2500, 1))) {
      assertThat(withOwnRerun(run().crash(1000, 2000).crash(1500, 3000, bad))).containsExactly(1);
    }
    assertThat(withOwnRerun(run().crash(1000, 2000, failing(1000, 1200)).crash(1500, 3000)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"7990, 1", "8000, 0"})
  void aDipWithinFiveSecondsMayBeALateEffect(long dip, int reruns) {
    assertThat(
            withOwnRerun(
                run().crash(1000, 2000).crash(1500, 3000, failing(dip, 8500)).crash(5000, 5100)))
        .hasSize(reruns);
  }

  /** The first dip comes too late to be an effect of the first pause. */
  @Test
  void aHarmlessFaultDoesNotHideThatTheKindHasChanged() {
    assertThat(
            withOwnRerun(
                run()
                    .crash(500, 1000)
                    .fault("pause", 2000, 2500)
                    .fault("pause", 7600, 7700, failing(7600, 7610))
                    .fault("pause", 9000, 9500, failing(9000, 9010))))
        .containsExactly(2);
  }

  /** Adds a fault that loses nothing, and during it others that each lose one operation. */
  private static ScriptedRun withOverlapping(int count, long from, ScriptedRun run) {
    run.crash(from, from + 1000);
    LongStream.rangeClosed(1, count)
        .map(i -> from + 100 * i)
        .forEach(time -> run.crash(time, time + 50, failing(time, time + 10)));
    return run;
  }

  @Test
  void overlappingFaultsGetTheFiveRerunsFirst() {
    Supplier<ScriptedRun> twoKinds =
        () -> run().crash(500, 600).fault("pause", 2000, 2100, failing(2000, 2010));

    assertThat(withOwnRerun(withOverlapping(7, 4000, twoKinds.get())))
        .containsExactly(3, 4, 5, 6, 7);
    assertThat(withOwnRerun(withOverlapping(4, 4000, twoKinds.get())))
        .containsExactly(1, 3, 4, 5, 6);
  }

  @Test
  void closeFaultsBeyondTheRerunsAreMarkedIfEitherHasFigures() {
    Supplier<ScriptedRun> spent = () -> withOverlapping(5, 100, run().arrivalsEvery(20));
    Function<ScriptedRun, List<Boolean>> lastTwo = run -> shared(run).subList(6, 8);

    assertThat(shared(spent.get())).containsOnly(false);
    assertThat(
            lastTwo.apply(
                spent
                    .get()
                    .crash(4000, 5000, failing(4000, 4300))
                    .crash(5990, 7000, failing(6000, 6300))))
        .containsExactly(true, true);
    assertThat(
            lastTwo.apply(
                spent
                    .get()
                    .crash(4000, 5000, failing(4000, 4300))
                    .crash(6000, 7000, failing(6000, 6300))))
        .containsExactly(false, false);
    for (Behaviour bad :
        List.of(failing(5500, 5510), taking(5500, 5510, 150), repeating(5500, 1))) {
      assertThat(lastTwo.apply(spent.get().crash(4000, 5000).crash(5000, 7000, bad)))
          .containsExactly(true, true);
    }
    assertThat(lastTwo.apply(spent.get().crash(4000, 5000).crash(5000, 7000)))
        .containsExactly(false, false);
  }

  @Test
  void aGateNamesAMarkedFaultTogetherWithItsNeighbours() {
    Ending ending =
        withOverlapping(5, 100, run())
            .crash(4000, 5000)
            .crash(5000, 7000, failing(5500, 5800))
            .ending();

    assertThat(why(requestsLost("< 9"), ending)).contains("at 5s or one close to it: 30");
  }
}
