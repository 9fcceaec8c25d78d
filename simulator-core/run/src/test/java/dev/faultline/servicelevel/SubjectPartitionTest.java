package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.RecordedRun.empty;
import static dev.faultline.servicelevel.RecordedRun.error;
import static dev.faultline.servicelevel.RecordedRun.ok;
import static dev.faultline.servicelevel.RecordedRun.outages;
import static dev.faultline.servicelevel.RecordedRun.steady;
import static dev.faultline.servicelevel.RecordedRun.unsent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Affected;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultLabelDetails;
import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.servicelevel.RecordedRun.Fate;
import dev.faultline.values.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubjectPartitionTest {
  @Test
  void operationsAreDividedByAnyCombinationOfKindPartAndPlace() {
    RecordedRun run = steady(10, 4000).shards(2).fault(1000, 3000);
    run.every(
        10,
        0,
        4000,
        time -> {
          Fate fate = time >= 1000 && time < 3000 && time % 80 == 70 ? error(5) : ok(5);
          return (time % 40 < 20 ? fate.reading() : fate).by(time % 80 < 40 ? "east-a" : "west-a");
        });

    assertThat(outages(run)).containsExactly("shard 1, write, clients in west: 1030-3035");
    assertThat(run.levels().outages().getFirst().share()).isEqualTo(0.125);
  }

  @Test
  void theSidesOfAPartitionAreSubjects() {
    List<NodeId> side = IntStream.range(0, 8).mapToObj(i -> NodeId.of("c" + i)).toList();
    List<NodeId> all = Stream.concat(side.stream(), Stream.of(NodeId.of("d"))).toList();
    List<FaultSpan> faults = List.of(partition(side));

    assertThat(ClientSides.of(faults, all, client -> "east"))
        .containsEntry(side.getFirst(), MetricSubject.of("clients", "c0 c1 c2 c3 c4 c5 and 2 more"))
        .containsEntry(NodeId.of("d"), MetricSubject.of("clients", "d"));
    assertThat(ClientSides.of(List.of(partition(side.subList(0, 6))), all, client -> "east"))
        .containsEntry(side.getFirst(), MetricSubject.of("clients", "c0 c1 c2 c3 c4 c5"));
    assertThat(ClientSides.of(faults, all, side::contains)).as("sides that are places").isEmpty();
  }

  @Test
  void aSubjectIncludesThoseThatAgreeWithItsComponents() {
    OperationSubject fine = subject("write", "1", "east");

    assertThat(List.of(OperationSubject.ALL, fine)).allMatch(subject -> subject.includes(fine));
    assertThat(
            List.of(
                OperationSubject.ALL,
                subject("read", "1", "east"),
                subject("write", "2", "east"),
                subject("write", "1", "west")))
        .noneMatch(fine::includes);
  }

  @ParameterizedTest
  @CsvSource({"20, 0.5", "21, 0.4"})
  void aShareIsThatOfTheTypicalTimesIfTheyHaveTwentyOperations(int atypical, double share) {
    OperationTable table =
        empty(200).every(1, 0, 40, ok(5).reading()).every(1, 40, 100, ok(5)).table();
    SubjectPartition byKind = SubjectPartition.all(table.dictionary()).getLast();
    BitSet rows = new BitSet();
    rows.set(0, atypical);
    rows.set(40, 80);

    assertThat(new LoadShares(table, byKind, rows).of(byKind.subjectOf(table, 0))).isEqualTo(share);
  }

  @Test
  void anOperationWithoutALabelBelongsToNoPart() {
    OperationTable table = steady(10, 40).shards(2).at(10, unsent(5)).table();
    SubjectPartition byShard = SubjectPartition.all(table.dictionary()).getLast();

    assertThat(byShard.subjectOf(table, 1)).isEqualTo(SubjectPartition.NONE);
    assertThat(byShard.rows(table)[byShard.subjectOf(table, 3)]).containsExactly(3);
    assertThat(new LoadShares(table, byShard, new BitSet()).of(byShard.subjectOf(table, 3)))
        .isEqualTo(1 / 3.0);
  }

  private static OperationSubject subject(String operation, String shard, String place) {
    return new OperationSubject(
        Optional.of(operation), Optional.of(MetricSubject.of("shard", shard)), Optional.of(place));
  }

  private static FaultSpan partition(List<NodeId> side) {
    FaultLabelDetails details =
        new FaultLabelDetails(List.of(), List.of(), "", Optional.empty(), List.of(side));
    return new FaultSpan(
        "f",
        FaultKind.PARTITION,
        "",
        side,
        0,
        1,
        "",
        1,
        new Affected(side, true),
        details,
        1,
        false,
        Optional.empty());
  }
}
