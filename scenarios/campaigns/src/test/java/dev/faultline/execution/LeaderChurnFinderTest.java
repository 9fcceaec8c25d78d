package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.LeaderSpan;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderChurnFinderTest {
  @ParameterizedTest
  @CsvSource({
    "five changes, 1 2 3 4 5 6, 5",
    "four changes, 1 2 3 4 5, 0",
    "two ballots of one round, 1 2 3 3 4 5, 5",
    "a late win of an older term, 1 2 4 3 5 6 7 8, 5",
    "two groups, 1 1 2 2 3 3 4 4, 0"
  })
  void twoNodesTakeTurns(String name, String terms, int changes) {
    String[] each = terms.split(" ");
    List<LeaderSpan> leaders =
        IntStream.range(0, each.length)
            .mapToObj(i ->
                new LeaderSpan(NodeId.of("n" + (1 + i % 2)), Long.parseLong(each[i]), i, i + 1L))
            .toList();

    assertThat(LeaderChurnFinder.churn(leaders, List.of()))
        .as(name)
        .flatMap(period -> period)
        .hasSize(changes);
  }
}
