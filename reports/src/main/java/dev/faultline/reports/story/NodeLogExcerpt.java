package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.NodeLog;
import dev.faultline.recording.NodeLog.Line;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The lines of one node's log that are relevant to an explanation. */
public record NodeLogExcerpt(NodeId node, List<Entry> entries) {
  private static final int MAX_NODES = 7;
  private static final int LAST_LINES = 5;
  private static final int LAST_WARNINGS = 3;
  private static final int LAST_MARKS = 3;
  private static final int MAX_NEAR_LINES = 10;
  private static final long NEAR_NANOS = 1_000_000;
  private static final Pattern WARNING =
      Pattern.compile("\\b(WARN|WARNING|ERROR|SEVERE|FATAL)\\b|(Exception|Error)(:|$)");
  private static final Pattern ERROR =
      Pattern.compile("\\b(ERROR|SEVERE|FATAL)\\b|(Exception|Error)(:|$)|^(?i:error|panic)\\b");
  private static final Pattern FRAME_OR_BLANK = Pattern.compile("\\s*|\\s+(at |\\.\\.\\. \\d).*");
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** A selected line, and the number of lines between the previous one and it. */
  public record Entry(int skipped, Line line) {}

  /** Returns the excerpts of the nodes in an explanation, servers first. */
  public static List<NodeLogExcerpt> of(ExplanationInput account, Story story) {
    return PluginLoader.providers(RunExplainerPlugin.class).stream()
        .flatMap(family -> family.logs(account, story).stream())
        .findFirst()
        .orElseGet(() -> lastLines(account, story));
  }

  /** Returns the last error that each node logged before the violation, the latest first. */
  public static List<NodeLogExcerpt> lastErrors(ExplanationInput account) {
    long until = account.violation().map(Violation::time).orElse(Long.MAX_VALUE);
    Predicate<Line> isError = line -> line.time() <= until && ERROR.matcher(line.text()).find();
    return account.recording().logs().stream()
        .map(log -> excerpt(log.node(), log.lines(), new TreeSet<>(last(log.lines(), 1, isError))))
        .filter(excerpt -> !excerpt.entries().isEmpty())
        .sorted(Comparator.comparingLong(excerpt -> -excerpt.entries().getFirst().line().time()))
        .toList();
  }

  /** Returns the lines that each node logged close to its events in the diagram. */
  public static List<NodeLogExcerpt> aroundEvents(ExplanationInput account, Story story) {
    List<Step> drawn =
        story.picture().events().stream()
            .flatMap(event -> account.recording().step(event).stream())
            .toList();
    return account.recording().logs().stream()
        .map(log ->
            around(log, drawn.stream().filter(step -> step.node().equals(log.node())).toList()))
        .filter(excerpt -> !excerpt.entries().isEmpty())
        .limit(MAX_NODES)
        .toList();
  }

  /** Selects the lines nearest to some events. A line may be printed shortly after its cause. */
  private static NodeLogExcerpt around(NodeLog log, List<Step> events) {
    List<Line> lines = log.lines();
    long[] distances =
        lines.stream()
            .mapToLong(line ->
                events.stream()
                    .filter(step -> step.event() <= line.event())
                    .mapToLong(step -> line.time() - step.time())
                    .min()
                    .orElse(Long.MAX_VALUE))
            .toArray();
    return excerpt(
        log.node(),
        lines,
        IntStream.range(0, lines.size())
            .filter(index -> distances[index] <= NEAR_NANOS)
            .boxed()
            .sorted(Comparator.comparingLong(index -> distances[index]))
            .limit(MAX_NEAR_LINES)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static List<NodeLogExcerpt> lastLines(ExplanationInput account, Story story) {
    List<NodeId> drawn = story.picture().nodes();
    // In an outage, the server that does nothing may be the one to look at.
    boolean allServers = drawn.isEmpty() || story.opening() == Story.Opening.OUTAGE;
    return account.recording().logs().stream()
        .filter(log ->
            drawn.contains(log.node()) || (allServers && account.system().contains(log.node())))
        .sorted(Comparator.comparing(log -> !account.system().contains(log.node())))
        .map(log -> of(log, end(story)))
        .filter(excerpt -> excerpt.entries().size() > 1)
        .limit(MAX_NODES)
        .toList();
  }

  /** Selects the last lines, warnings and marks up to a time. */
  static NodeLogExcerpt of(NodeLog log, long until) {
    List<Line> lines = log.lines().stream().takeWhile(line -> line.time() <= until).toList();
    SortedSet<Integer> chosen = new TreeSet<>();
    chosen.addAll(last(lines, LAST_MARKS, Line::isMark));
    chosen.addAll(last(lines, LAST_LINES, distinctMessages()));
    Predicate<Line> isWarning = line -> WARNING.matcher(line.text()).find();
    chosen.addAll(last(lines, LAST_WARNINGS, isWarning.and(distinctMessages())));
    return excerpt(log.node(), lines, chosen);
  }

  private static NodeLogExcerpt excerpt(NodeId node, List<Line> lines, SortedSet<Integer> chosen) {
    List<Entry> entries = new ArrayList<>();
    int next = chosen.isEmpty() ? 0 : chosen.first();
    for (int index : chosen) {
      entries.add(new Entry(index - next, lines.get(index)));
      next = index + 1;
    }
    return new NodeLogExcerpt(node, entries);
  }

  /** Returns the virtual time of an explanation's last step; the run may have continued. */
  public static long end(Story story) {
    return story.steps().stream().mapToLong(Story.Step::time).max().orElse(Long.MAX_VALUE);
  }

  /** Accepts only one of the lines that differ in numbers, so a retry loop hides nothing else. */
  private static Predicate<Line> distinctMessages() {
    Set<String> seen = new HashSet<>();
    return line ->
        !line.isMark()
            && !FRAME_OR_BLANK.matcher(line.text()).matches()
            && seen.add(NUMBER.matcher(line.text()).replaceAll("0"));
  }

  private static List<Integer> last(List<Line> lines, int count, Predicate<Line> wanted) {
    List<Integer> indexes = new ArrayList<>();
    for (int i = lines.size() - 1; i >= 0 && indexes.size() < count; i--) {
      if (wanted.test(lines.get(i))) {
        indexes.add(i);
      }
    }
    return indexes;
  }
}
