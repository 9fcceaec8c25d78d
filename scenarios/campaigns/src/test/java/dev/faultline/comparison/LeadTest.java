package dev.faultline.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.comparison.RankedFigure.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeadTest {
  private static final long DUE = 2_000;
  private static final String NONE = "none";

  /** Seeds of Raft where n1 crashes, which leads under some: due, succeeded, p50 and p99. */
  private static final String CRASH_OF_N1 =
      """
      139/139/4.5/8.5 158/158/4.0/8.0 162/136/4.5/Infinity 138/138/4.0/7.9 139/110/4.5/Infinity
      126/103/4.5/Infinity 140/140/4.0/6.5 123/123/4.0/13.5 136/136/4.0/6.3 153/116/4.5/Infinity
      149/149/4.0/5.9 152/152/4.0/5.1 146/121/4.5/Infinity 132/110/4.5/Infinity 132/132/4.0/7.4
      138/138/4.0/7.8 142/110/4.5/Infinity 144/144/4.0/8.5 151/127/4.5/Infinity
      138/114/4.5/Infinity
      """;

  /** Seeds of two servers that are 94 % busy. */
  private static final String NEAR_SATURATION =
      """
      1367/1363/132.4/592.4 1431/1408/124.0/Infinity 1382/1382/330.8/922.2 1381/1369/169.7/599.3
      1403/1378/210.6/Infinity 1404/1400/178.9/514.3 1355/1346/119.9/694.2 1377/1377/117.0/467.9
      1396/1394/145.2/739.8 1384/1381/129.8/433.6 1418/1383/272.4/Infinity 1439/1439/269.7/613.9
      1445/1376/240.1/Infinity 1361/1346/215.4/Infinity 1414/1413/254.1/1145.0
      1336/1332/140.6/573.6 1378/1377/144.8/547.4 1332/1332/123.9/401.3 1417/1406/176.7/562.6
      1429/1429/146.4/673.2 1388/1333/240.0/Infinity 1410/1410/208.7/666.4 1345/1341/189.8/979.9
      1307/1307/126.6/468.2 1376/1376/181.1/826.8 1414/1414/286.3/841.0 1411/1390/213.8/Infinity
      1438/1404/206.0/Infinity 1353/1353/126.4/674.2 1390/1383/262.4/741.3 1392/1392/220.9/1080.0
      1382/1379/128.3/461.6 1434/1434/178.9/773.3 1379/1373/143.3/638.1 1401/1339/416.5/Infinity
      1409/1407/163.3/606.1 1386/1386/159.6/557.3 1400/1368/120.9/Infinity 1423/1417/205.1/724.6
      1315/1295/130.2/Infinity
      """;

  private static List<Sample> parse(String seeds, boolean hasCrash) {
    return Stream.of(seeds.strip().split("\\s+"))
        .map(seed -> Stream.of(seed.split("/")).mapToDouble(Double::parseDouble).toArray())
        .map(it ->
            new Sample(
                (long) it[0], (long) it[1], it[2], it[3], hasCrash, hasCrash && it[1] < it[0]))
        .toList();
  }

  private static List<Sample> available(double... shares) {
    return DoubleStream.of(shares)
        .mapToObj(share -> new Sample(DUE, Math.round(share * DUE), 5, 100, true, false))
        .toList();
  }

  private static List<Sample> p99(boolean isDisturbed, double... values) {
    return DoubleStream.of(values)
        .mapToObj(value -> new Sample(DUE, DUE, 5, value, isDisturbed, false))
        .toList();
  }

  /** Calls the systems a, b and so on. */
  private static String lead(List<List<Sample>> systems) {
    return Lead.among(IntStream.range(0, systems.size()).boxed().toList(), systems::get)
        .map(lead -> lead.describe(index -> Character.toString('a' + index)))
        .orElse(NONE);
  }

  @Test
  void theExtremeSeedsOfOneRaftClusterHaveNoWinner() {
    assertThat(lead(List.of(available(0.6945), available(0.8665)))).isEqualTo(NONE);
    assertThat(lead(List.of(available(0.955), available(0.996)))).isEqualTo(NONE);
    assertThat(lead(List.of(p99(true, 47), p99(true, 206)))).isEqualTo(NONE);
  }

  @Test
  void oneSeedShowsALargeDifference() {
    assertThat(lead(List.of(available(0.77), available(1), available(0.75))))
        .isEqualTo("b has higher availability than the others");
    assertThat(lead(List.of(available(0.4), available(0.8), available(0.79))))
        .isEqualTo("b and c have higher availability than a");
    assertThat(lead(List.of(p99(false, 47), p99(false, 206))))
        .isEqualTo("a has a lower p99 than b");
  }

  @Test
  void aFewOperationsShowNothing() {
    Sample half = new Sample(2, 1, 900, 900, true, false);

    assertThat(lead(List.of(List.of(half), List.of(new Sample(2, 2, 9, 9, true, false)))))
        .isEqualTo(NONE);
  }

  @Test
  void droppingSlowOperationsDoesNotWin() {
    Sample dropping = new Sample(DUE, DUE - 60, 5, 10, false, false);

    assertThat(lead(List.of(List.of(dropping), p99(false, 100)))).isEqualTo(NONE);
  }

  @Test
  void losingManyOperationsDoesNotWinByTheMedian() {
    Sample dropping = new Sample(DUE, DUE * 7 / 10, 1, 100, true, false);

    assertThat(lead(List.of(List.of(dropping), available(0.9)))).isEqualTo(NONE);
  }

  @Test
  void fewSeedsMustBeFarApartForTheirSpread() {
    assertThat(lead(List.of(p99(true, 100, 102, 104), p99(true, 140, 143, 146))))
        .isEqualTo("a has a lower p99 than b");
    assertThat(lead(List.of(p99(true, 60, 80, 104), p99(true, 140, 170, 200)))).isEqualTo(NONE);
  }

  @Test
  void manySeedsShowADifferenceDespiteAnOutlier() {
    List<Sample> slower = p99(true, 111, 112, 113, 114, 115, 116, 117, 118, 119, 120);

    assertThat(lead(List.of(p99(true, 91, 92, 93, 94, 95, 96, 97, 98, 99, 300), slower)))
        .isEqualTo("a has a lower p99 than b");
    assertThat(lead(List.of(p99(true, 91, 92, 93, 94, 95, 96, 297, 298, 299, 300), slower)))
        .isEqualTo(NONE);
  }

  @Test
  void theEndsOfAGradualSeriesDiffer() {
    assertThat(lead(List.of(p99(false, 10), p99(false, 25), p99(false, 60))))
        .isEqualTo("a has a lower p99 than c");
  }

  @Test
  void measuredSeedsOfOneSystemRarelyHaveAWinner() {
    Random random = new Random(1);
    for (List<Sample> all : List.of(parse(CRASH_OF_N1, true), parse(NEAR_SATURATION, false))) {
      for (int seeds : List.of(1, 2, 3, 4, 5, 7, 10)) {
        List<Sample> shuffled = new ArrayList<>(all);
        int winners = 0;
        for (int trial = 0; trial < 1_000; trial++) {
          Collections.shuffle(shuffled, random);
          String lead =
              lead(List.of(shuffled.subList(0, seeds), shuffled.subList(seeds, 2 * seeds)));
          winners += lead.equals(NONE) ? 0 : 1;
        }
        assertThat(winners)
            .as("of 1000 with %d of %d seeds", seeds, all.size())
            .isLessThanOrEqualTo(15);
      }
    }
  }

  @Test
  void anOutageUnderEnoughSeedsIsNoBadLuck() {
    Sample down = new Sample(DUE, DUE * 8 / 10, 5, 100, true, true);

    assertThat(lead(List.of(available(1, 1, 1), Collections.nCopies(3, down)))).isEqualTo(NONE);
    assertThat(lead(List.of(available(1, 1, 1, 1), Collections.nCopies(4, down))))
        .isEqualTo("a has higher availability than b");
  }

  @Test
  void seedsOfOneSystemRarelyHaveAWinner() {
    Random random = new Random(1);
    for (int seeds : List.of(1, 2, 3, 5, 7, 20)) {
      int winners = 0;
      for (int trial = 0; trial < 500; trial++) {
        List<List<Sample>> same =
            Stream.generate(() -> p99(true, random.doubles(seeds, 50, 300).toArray()))
                .limit(2)
                .toList();
        winners += lead(same).equals(NONE) ? 0 : 1;
      }
      assertThat(winners).as("of 500 with %d seeds", seeds).isLessThanOrEqualTo(5);
    }
  }

  @Test
  void withoutAWinnerTheLargestDifferenceInLatencyIsStated() {
    Sample fast = new Sample(DUE, DUE, 5e6, 20e6, true, false);
    Sample slowTail = new Sample(DUE, DUE, 12e6, 220e6, true, false);
    Sample slowMedian = new Sample(DUE, DUE, 15e6, 50e6, true, false);
    Sample similar = new Sample(DUE, DUE, 9e6, 90e6, true, false);

    assertThat(lead(List.of(List.of(fast), List.of(slowTail)))).isEqualTo(NONE);
    assertThat(Lead.noWinnerDetail(List.of(fast, slowTail), List::of))
        .isEqualTo(", although p99 ranges from 20 ms to 220 ms");
    assertThat(Lead.noWinnerDetail(List.of(fast, slowMedian), List::of))
        .isEqualTo(", although p50 ranges from 5 ms to 15 ms");
    assertThat(Lead.noWinnerDetail(List.of(fast, similar), List::of))
        .isEqualTo(" in availability or latency");
  }

  @Test
  void withoutAWinnerALargeDifferenceInAvailabilityIsStatedFirst() {
    Sample worse = new Sample(1000, 759, 5e6, 20e6, true, false);
    Sample better = new Sample(1000, 874, 5e6, 220e6, true, false);
    Sample similar = new Sample(1000, 800, 5e6, 20e6, true, false);

    assertThat(Lead.noWinnerDetail(List.of(better, worse), List::of))
        .isEqualTo(", although availability ranges from 75.9 % to 87.4 %");
    assertThat(Lead.noWinnerDetail(List.of(similar, worse), List::of))
        .isEqualTo(" in availability or latency");
  }

  @Test
  void lossesUnderSomeSeedsLoseAgainstNoLossAtAll() {
    double[] sometimes =
        IntStream.range(0, 100).mapToDouble(seed -> seed < 24 ? 0.97 : 1).toArray();
    double[] never = DoubleStream.generate(() -> 1).limit(100).toArray();

    assertThat(lead(List.of(available(never), available(sometimes))))
        .isEqualTo("a has higher availability than b");
  }

  /** Most seeds lose nothing, so most ranks are tied. */
  @ParameterizedTest
  @ValueSource(ints = {10, 30, 100})
  void theRankTestRarelySeparatesEqualSamplesWithTies(int seeds) {
    Random random = new Random(seeds);
    Supplier<List<Double>> losses =
        () -> random.doubles(seeds).map(u -> u < 0.75 ? 0 : Math.floor(u * 20)).boxed().toList();
    int trials = 4000;

    long separated =
        IntStream.range(0, trials)
            .filter(trial -> RankedFigure.ranksLower(losses.get(), losses.get()))
            .count();

    assertThat((double) separated / trials).isLessThan(0.003);
  }

  @ParameterizedTest
  @CsvSource({"2, 10", "5, 10", "20, 10", "50, 10", "20, 30", "20, 3", "20, 5"})
  void equalSystemsRarelyHaveALeadHoweverManyTheyAre(int systems, int seeds) {
    Random random = new Random(systems);
    int trials = 500;

    long leads =
        IntStream.range(0, trials)
            .filter(trial -> !lead(series(random, systems, seeds, 1, 0.3)).equals(NONE))
            .count();

    assertThat((double) leads / trials).isLessThan(0.02);
  }

  @ParameterizedTest
  @CsvSource({"5, 10", "20, 10", "50, 10", "20, 3"})
  void theEndsOfAGradualSeriesDifferHoweverLongItIs(int systems, int seeds) {
    double step = Math.pow(3, 1.0 / (systems - 1));

    assertThat(lead(series(new Random(1), systems, seeds, step, 0.05))).contains("a lower p99");
  }

  /**
   * Ten seeds without overlap differ by 3.8 standard errors. That suffices for one of 19 pairs, but
   * the ends of 20 systems are selected from 190.
   */
  @Test
  void theEndsOfASeriesAreCorrectedForAllItsPairs() {
    assertThat(lead(barelyDisjointEnds(5))).startsWith("a has a lower p99");
    assertThat(lead(barelyDisjointEnds(20))).isEqualTo(NONE);
  }

  /** Returns evenly spaced systems, from a p99 of 100 to 109 up to one of 110 to 119. */
  private static List<List<Sample>> barelyDisjointEnds(int systems) {
    return IntStream.range(0, systems)
        .mapToDouble(system -> 100 + 10.0 * system / (systems - 1))
        .mapToObj(
            least -> p99(true, IntStream.range(0, 10).mapToDouble(seed -> least + seed).toArray()))
        .toList();
  }

  /**
   * Returns systems with a log-normal p99, whose median grows by a factor from each to the next.
   */
  private static List<List<Sample>> series(
      Random random, int systems, int seeds, double step, double sigma) {
    return IntStream.range(0, systems)
        .mapToObj(system ->
            p99(
                true,
                DoubleStream.generate(() ->
                        100 * Math.pow(step, system) * Math.exp(sigma * random.nextGaussian()))
                    .limit(seeds)
                    .toArray()))
        .toList();
  }
}
