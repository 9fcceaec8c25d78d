package dev.faultline.program.system;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricReportSection.Row;
import dev.faultline.program.wire.NoticeKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists the notices of all processes in the run's summary, each kind once. */
final class NoticeCollector implements MetricCollector {

  private static final int MAX_SUBJECTS = 4;

  record Noticed(NoticeKind kind, String subject) implements SilentFact {}

  private record Summary(List<Row> rows) implements MetricReportSection.Format {}

  private final Map<NoticeKind, Set<String>> subjects = new EnumMap<>(NoticeKind.class);
  private final Set<String> blamingNodes = new LinkedHashSet<>();

  @Override
  public List<Metric> metrics() {
    return List.of();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Noticed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    Noticed notice = (Noticed) fact;
    subjects.computeIfAbsent(notice.kind(), first -> new LinkedHashSet<>()).add(notice.subject());
    if (notice.kind() == NoticeKind.SIMULATOR_CLASS) {
      blamingNodes.add(node.name());
    }
  }

  @Override
  public Measurements measure(long end) {
    List<String> harmless = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    subjects.forEach((kind, names) -> {
      String sentence = kind.description() + listed(names);
      if (kind == NoticeKind.SIMULATOR_CLASS) {
        rows.add(
            Row.sentences(
                "warning",
                List.of(
                    sentence
                        + " in the log of "
                        + String.join(", ", blamingNodes)
                        + "; a violation in this run is probably a defect of Faultline, not of the program")));
      } else {
        harmless.add(sentence);
      }
    });
    if (!harmless.isEmpty()) {
      rows.add(Row.sentences("tolerated", harmless));
    }
    return rows.isEmpty()
        ? Measurements.NONE
        : Measurements.NONE.withSection(
            MetricReportSection.of(List.of()).withFormat(new Summary(rows)));
  }

  private static String listed(Set<String> subjects) {
    List<String> names = subjects.stream().filter(name -> !name.isEmpty()).toList();
    int more = names.size() - MAX_SUBJECTS;
    return names.isEmpty()
        ? ""
        : " ("
            + String.join(", ", names.subList(0, Math.min(names.size(), MAX_SUBJECTS)))
            + (more > 0 ? " and " + more + " more)" : ")");
  }
}
