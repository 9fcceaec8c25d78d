package dev.faultline.reports.page;

import dev.faultline.diagnostic.ModelScope;
import dev.faultline.reports.anomaly.HistoryCheckView;
import dev.faultline.reports.anomaly.HistoryReportView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The page's data model; {@code reports/page/src/data.ts} documents each field. Times are virtual
 * microseconds, nodes are indexes into {@code nodes}, and events are numbered as in traces.
 */
public record ReportPageData(
    int format, String program, String title, Optional<Overview> overview) {
  static final int FORMAT = 1;

  public static long micros(long nanos) {
    return nanos / 1_000;
  }

  record History(int format, String program, String title, HistoryCheckView history) {}

  record Run(
      String label,
      String scenario,
      String seed,
      String verdict,
      String expected,
      Optional<Problems> problems,
      List<ShownDiagnostic> diagnostics,
      Optional<ModelScope> scope,
      String check,
      String headline,
      String about,
      String replay,
      String explain,
      String opening,
      StoryData story,
      List<MomentData> moments,
      Shapes shapes,
      Optional<HistoryReportView> anomalies,
      String reason,
      String stack,
      List<String> notes,
      boolean hasSchedule,
      Figures figures,
      TerminalSummary summary,
      Optional<ServiceLevelData> serviceLevels,
      List<Node> nodes,
      List<Fault> faults,
      List<Leader> leaders,
      List<Level> levels,
      WindowedMetricsData load,
      Map<String, Record> families,
      Optional<MeasurementsData> measurements,
      Optional<String> nodeLogs,
      List<Check> checks,
      List<List<Object>> coverage,
      long measured,
      long end,
      long events,
      List<String> names,
      Packed steps,
      Packed lost,
      Packed operations,
      Packed states,
      String details) {}

  record Problems(String headline, List<String> details, String instruction, String yaml) {}

  record ShownDiagnostic(String severity, String id, String text) {}

  record Figures(long due, long succeeded, long warmUp, long startUp) {}

  record Node(String name, String kind, String note) {}

  record StoryData(
      List<Step> steps,
      List<Long> events,
      List<Integer> lanes,
      String subject,
      List<String> values,
      List<Mark> marks,
      String contradiction,
      List<Bar> bars,
      List<Gap> gaps,
      List<Integer> faults,
      List<Integer> subjects) {}

  record MomentData(
      String kind,
      String title,
      long time,
      String option,
      int fault,
      String note,
      StoryData story) {}

  record Shapes(List<ShapeData> all, Packed changes) {}

  record ShapeData(String kind, String title, List<String> labels, List<String> fields) {}

  record Step(String text, String details, List<Long> events, long time, boolean culprit) {}

  record Mark(long event, int node, String label, int value, boolean culprit, String words) {}

  record Bar(
      int node, long from, long to, String text, String result, String state, boolean culprit) {}

  record Gap(long from, long to, String text) {}

  record Fault(
      String kind,
      String label,
      List<Integer> nodes,
      List<List<Integer>> sides,
      long from,
      long to,
      List<Long> exits,
      long event,
      List<String> effects,
      String skipped,
      Optional<FaultImpactData> impact) {}

  record Leader(int node, long term, String role, long from, long to) {}

  record Level(String name, List<List<Long>> changes) {}

  record Check(String name, String verdict, long evaluations, String why, String reason) {}

  /** The page's tables of texts, each stored as columns of equal length. */
  record Details(
      List<List<Long>> events,
      Facts facts,
      Contents contents,
      List<String> stateTexts,
      Held held,
      Operations operations,
      List<String> shapeTexts,
      List<MomentData> operationStories,
      String scenario) {}

  record Facts(List<Long> event, List<Integer> node, List<Integer> type, List<String> words) {}

  record Contents(List<Long> event, List<String> text) {}

  record Held(List<Long> event, List<Long> time, List<String> why) {}

  record Operations(List<Integer> place, List<String> text, List<String> result) {}
}
