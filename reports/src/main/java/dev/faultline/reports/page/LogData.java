package dev.faultline.reports.page;

import static dev.faultline.reports.page.PageData.micros;

import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.reports.KafkaSummaryText;
import dev.faultline.reports.LogCurve;
import dev.faultline.reports.LogSelection;
import dev.faultline.reports.PartitionLane;
import java.util.List;

/** The data of a partitioned log; {@code reports/page/src/log/data.ts} documents each field. */
record LogData(
    List<String> promises,
    List<KafkaSummaryText.Row> answers,
    String aboutLanes,
    List<Lane> lanes,
    List<List<Long>> leaderless,
    String aboutGroups,
    List<Group> groups) {
  record Lane(String name, List<Segment> segments) {}

  record Segment(long from, long to, PartitionLane.Health health, List<String> labels) {}

  record Group(
      String name,
      String protocol,
      List<List<Long>> lag,
      List<List<Long>> unassigned,
      List<Band> rebalances) {}

  record Band(long from, long to, String reason) {}

  static LogData of(LogAnalysis log) {
    LogSelection selection = new LogSelection(log);
    List<GroupFigures> groups = selection.groups();
    return new LogData(
        log.figures().promises(),
        KafkaSummaryText.rows(log),
        selection.aboutLanes(),
        selection.lanes().stream().map(LogData::lane).toList(),
        selection.omitsPartitions() ? changes(LogCurve.leaderless(log)) : List.of(),
        groups.size() < log.figures().groups().size() ? selection.aboutGroups() : "",
        groups.stream().map(LogData::group).toList());
  }

  private static Lane lane(PartitionLane lane) {
    return new Lane(
        lane.name(),
        lane.segments().stream()
            .map(each ->
                new Segment(micros(each.from()), micros(each.to()), each.health(), each.labels()))
            .toList());
  }

  private static Group group(GroupFigures group) {
    return new Group(
        group.name(),
        group.protocol(),
        changes(LogCurve.lag(List.of(group))),
        changes(LogCurve.open(group.unassigned().stream())),
        group.rebalances().stream()
            .map(each -> new Band(micros(each.from()), micros(each.to()), each.reason()))
            .toList());
  }

  private static List<List<Long>> changes(LogCurve curve) {
    return curve.changes().entrySet().stream()
        .map(change -> List.of(micros(change.getKey()), change.getValue()))
        .toList();
  }
}
