package dev.faultline.protocols.kafka.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.config.AssignmentStrategy;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An assignment is written as each member's partition numbers, with a bar between members. */
class AssignorTest {
  @ParameterizedTest
  @CsvSource({
    "RANGE, 01234567, ||, 012|345|67",
    "RANGE, 01, |1|0, 0|1|",
    "ROUND_ROBIN, 0123456, ||, 036|14|25",
    "STICKY, 01234, 13|024, 13|024"
  })
  void dividesPartitions(AssignmentStrategy strategy, String all, String before, String after) {
    assertThat(new Assignor(strategy, partitions(all)).assign(parse(before)))
        .isEqualTo(parse(after));
  }

  @ParameterizedTest
  @CsvSource({"0123456|, 3", "|135|0246, 2", "14|25, 0", "||, 0"})
  void stickyBalancesWithTheFewestRevocations(String owned, long revocations) {
    List<TopicPartition> all = partitions("0123456");
    List<List<TopicPartition>> before = parse(owned);
    List<List<TopicPartition>> after = new Assignor(AssignmentStrategy.STICKY, all).assign(before);
    int share = all.size() / before.size();

    assertThat(after.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(all);
    assertThat(after).allSatisfy(each -> assertThat(each).hasSizeBetween(share, share + 1));
    assertThat(
            IntStream.range(0, before.size())
                .mapToLong(i ->
                    before.get(i).stream().filter(each -> !after.get(i).contains(each)).count())
                .sum())
        .isEqualTo(revocations);
  }

  private static List<List<TopicPartition>> parse(String assignment) {
    return Stream.of(assignment.split("\\|", -1)).map(AssignorTest::partitions).toList();
  }

  private static List<TopicPartition> partitions(String digits) {
    return digits
        .chars()
        .map(digit -> digit - '0')
        .mapToObj(i -> new TopicPartition("events-" + i, i))
        .toList();
  }
}
