package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Testbed;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionNemesisTest {
  private static final PartitionNemesis NEMESIS = new PartitionNemesis(Duration.ofMillis(10));

  private static Testbed run(int servers, long from, long duration) {
    return new Testbed(new Runs().nodes(servers)).plan(fault("p", from, duration, NEMESIS)).drain();
  }

  /** Returns the size of what each server hears, including itself, in ascending order. */
  private static String heard(JepsenPartitions shape, int size) {
    List<NodeId> servers = Runs.servers(size);
    Testbed bed = new Testbed(new Runs().nodes(size));
    shape
        .draw(servers, SeededRandom.of("test", size))
        .forEach(cut -> bed.faults().apply(fault("f", 0, partition(cut))));
    servers.forEach(from -> servers.forEach(to -> bed.send(from.name(), to.name(), "a")));
    List<String> arrivals = bed.arrivals();
    return servers.stream()
        .map(server -> "" + arrivals.stream().filter(line -> line.endsWith(" " + server)).count())
        .sorted()
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "ONE, 1",
    "ONE, 14444",
    "MINORITY_THIRD, 333",
    "MINORITY_THIRD, 155555",
    "MINORITY_THIRD, 2255555",
    "MAJORITY, 22333",
    "MAJORITIES_RING, 22",
    "MAJORITIES_RING, 222",
    "MAJORITIES_RING, 3333",
    "MAJORITIES_RING, 33333",
    "MAJORITIES_RING, 5555555"
  })
  void eachServerHearsAsManyAsTheShapeSays(JepsenPartitions shape, String heardByEach) {
    assertThat(heard(shape, heardByEach.length())).isEqualTo(heardByEach);
  }

  @Test
  void partitionsAndHealthyPeriodsAlternateAndLastUpToTwiceTheInterval() {
    List<FaultSpan> spans = run(5, 100, 2000).faults().spans();
    LongSummaryStatistics partitions =
        spans.stream().mapToLong(span -> (span.to() - span.from()) / MILLI).summaryStatistics();
    LongSummaryStatistics healthy =
        IntStream.range(1, spans.size())
            .mapToLong(i -> (spans.get(i).from() - spans.get(i - 1).to()) / MILLI)
            .summaryStatistics();

    assertThat(spans).extracting(FaultSpan::id).startsWith("p.1", "p.2");
    assertThat(spans.getFirst().from()).isEqualTo(100 * MILLI);
    assertThat(spans.getLast().to()).isBetween(2080 * MILLI, 2100 * MILLI);
    assertThat(spans.stream().map(FaultSpan::label).distinct()).hasSizeGreaterThan(15);
    assertThat(List.of(partitions, healthy))
        .allSatisfy(lengths -> {
          assertThat(lengths.getMin()).isBetween(1L, 2L);
          assertThat(lengths.getMax()).isBetween(19L, 20L);
        });
  }

  @Test
  void theEndOfTheNemesisCutsItsPartitionShortAndThenItIsOver() {
    Testbed bed = new Testbed(new Runs().nodes(2)).at(5);
    bed.faults()
        .begin(
            fault("p", 5, 1, new PartitionNemesis(Duration.ofHours(1))), 0, () -> bed.note("over"));

    assertThat(bed.injected()).singleElement().asString().endsWith(" 5..6");
    assertThat(bed.faults().spans()).hasSize(1);
    assertThat(bed.log()).containsExactly("6ms over");
  }

  @Test
  void everyRoundCutsALinkIfThereAreTwoServers() {
    List<FaultSpan> spans = run(2, 0, 500).faults().spans();

    assertThat(IntStream.range(1, spans.size()))
        .isNotEmpty()
        .allMatch(i -> spans.get(i).from() - spans.get(i - 1).to() <= 20 * MILLI);
    assertThat(run(1, 0, 50).idle().get("p")).contains("two servers");
  }

  @Test
  void theBudgetCountsHalfOfTheServersAsCutOffOrTwoOfThree() {
    Effect ring = partition(new Cut.Ring());

    assertThat(NEMESIS.partitions(2))
        .containsExactly(partition(new Cut.Split(new Target.RandomNodes(1))));
    assertThat(NEMESIS.partitions(3))
        .containsExactly(partition(new Cut.Isolate(new Target.RandomNodes(2))), ring);
    assertThat(NEMESIS.partitions(7))
        .containsExactly(partition(new Cut.Split(new Target.RandomNodes(3))), ring);
    assertThat(NEMESIS.lengths(Optional.of(DurationRange.parse("1s"))))
        .isEqualTo(DurationRange.parse("0s..20ms"));
    assertThat(NEMESIS.lengths(Optional.of(DurationRange.parse("1ms..5ms"))))
        .isEqualTo(DurationRange.parse("0s..5ms"));
  }
}
