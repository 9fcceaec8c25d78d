package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricSubject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutageGroupTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void aSubjectWithTwoOutagesInAGroupCountsOnce() {
    List<SubjectOutage> outages =
        List.of(outage("1", 10, 20), outage("2", 10, 14, 5), outage("2", 16, 20, 5));

    assertThat(OutageGroup.of(outages))
        .map(OutageGroup::inWords)
        .containsExactly(
            "no operation succeeded on shards 1, 2 from 10 s to 20 s (50 % of the load)");
  }

  @Test
  void manyPartsAreNamedByTheMemberThatTheyShare() {
    List<SubjectOutage> outages =
        Stream.of("n1+n3", "n2+n3", "n3", "n3+n4").map(name -> outage(name, 10, 20)).toList();

    assertThat(OutageGroup.of(outages).getFirst().inWords()).contains("on 4 shards with n3 from");
  }

  @Test
  void staggeredOutagesAreNotOne() {
    assertThat(OutageGroup.of(List.of(outage("1", 10, 30), outage("2", 19, 39))))
        .extracting(OutageGroup::share)
        .containsExactly(0.25, 0.25);
  }

  private static SubjectOutage outage(String shard, int from, int to) {
    return outage(shard, from, to, 2);
  }

  private static SubjectOutage outage(String shard, int from, int to, int margin) {
    OperationSubject subject =
        new OperationSubject(
            Optional.empty(), Optional.of(MetricSubject.of("shard", shard)), Optional.empty());
    return new SubjectOutage(subject, from * SECOND, to * SECOND, true, 0.25, 10, margin * SECOND);
  }
}
