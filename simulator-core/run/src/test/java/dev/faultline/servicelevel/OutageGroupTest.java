package dev.faultline.servicelevel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricSubject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageGroupTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void aSubjectWithTwoOutagesInAGroupCountsOnce() {
    List<SubjectOutage> outages =
        List.of(outage("1", 10, 20), outage("2", 10, 14, 5), outage("2", 16, 20, 5));

    assertThat(OutageGroup.of(outages))
        .map(OutageGroup::describe)
        .containsExactly(
            "no operation succeeded on shards 1, 2 from 10 s to 20 s (50 % of the load)");
  }

  @Test
  void manyPartsAreNamedByTheMemberThatTheyShare() {
    List<SubjectOutage> outages =
        Stream.of("n1+n3", "n2+n3", "n3", "n3+n4").map(name -> outage(name, 10, 20)).toList();

    assertThat(OutageGroup.of(outages).getFirst().describe()).contains("on 4 shards with n3 from");
  }

  @Test
  void staggeredOutagesAreNotOne() {
    assertThat(OutageGroup.of(List.of(outage("1", 10, 30), outage("2", 19, 39))))
        .extracting(OutageGroup::share)
        .containsExactly(0.25, 0.25);
  }

  @Test
  void theGroupThatHeldUpTheMostLoadAndItsLongestOutageComeFirst() {
    SubjectOutage longest = outage("3", 30, 40);
    SubjectOutage total =
        new SubjectOutage(OperationSubject.ALL, 50 * SECOND, 54 * SECOND, false, 1, 0, 0);
    List<OutageGroup> groups =
        OutageGroup.of(List.of(outage("1", 0, 12), outage("2", 30, 39), longest, total));

    assertThat(groups)
        .map(OutageGroup::label)
        .containsExactly(
            "shards 2, 3 (50 % of the load)", "all operations", "shard 1 (25 % of the load)");
    assertThat(groups.getFirst().outages()).startsWith(longest);
    assertThat(groups.get(1).describe()).endsWith("from 50 s on");
  }

  @ParameterizedTest
  @CsvSource({"18, 1", "17, 2"})
  void outagesAreOneIfEachCoversFourFifthsOfTheOther(int to, int groups) {
    assertThat(OutageGroup.of(List.of(outage("1", 10, 20, 0), outage("2", 10, to, 0))))
        .hasSize(groups);
  }

  @Test
  void aGroupNamesItsKindOfOperationAndItsPlace() {
    OperationSubject subject =
        new OperationSubject(Optional.of("write"), Optional.empty(), Optional.of("east"));
    OutageGroup group =
        new OutageGroup(List.of(new SubjectOutage(subject, 0, SECOND, true, 0.125, 0, 0)));

    assertThat(group.describe()).startsWith("no write succeeded for clients in east from");
    assertThat(group.label()).isEqualTo("write, clients in east (13 % of the load)");
  }

  @ParameterizedTest
  @CsvSource({"0.004, 0.4 %", "0.016, 2 %", "0.996, 99.6 %"})
  void aShareIsNotRoundedToNoneOrAll(double share, String words) {
    assertThat(OutageGroup.percent(share)).isEqualTo(words);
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
