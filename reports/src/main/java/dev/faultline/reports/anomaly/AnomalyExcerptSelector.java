package dev.faultline.reports.anomaly;

import dev.faultline.check.Finding;
import dev.faultline.check.Finding.Dependency;
import dev.faultline.check.Finding.Relation;
import dev.faultline.recording.OutputSanitizer;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects what to show of a finding that has many operations, many steps or long values. */
final class AnomalyExcerptSelector {
  private static final int MAX_OPERATIONS = 12;
  private static final int MAX_STEPS = 8;
  private static final int MAX_STEP_LENGTH = 100;
  private static final Pattern NON_WORD = Pattern.compile("[^\\p{L}\\p{N}]+");

  private AnomalyExcerptSelector() {}

  /**
   * Returns the ascending indexes of the witnesses to show. The ends of the rarest kinds of edge
   * come first, because they determine the anomaly's name; then those that the summary names.
   */
  static List<Integer> witnesses(Finding finding) {
    Map<Relation, Long> counts =
        finding.dependencies().stream()
            .collect(Collectors.groupingBy(Dependency::relation, Collectors.counting()));
    Stream<Integer> ofEdges =
        finding.dependencies().stream()
            .sorted(Comparator.comparingLong(edge -> counts.getOrDefault(edge.relation(), 0L)))
            .flatMap(edge -> Stream.of(edge.from(), edge.to()));
    Set<String> named = words(finding.summary());
    Stream<Integer> others =
        preferring(
            finding.witnesses().size(), i -> named.contains(finding.witnesses().get(i).label()));
    return Stream.concat(ofEdges, others).distinct().limit(MAX_OPERATIONS).sorted().toList();
  }

  /** Returns a witness's steps to show, preferably those that the finding's sentences mention. */
  static List<String> steps(Finding finding, int witness) {
    List<String> all = finding.witnesses().get(witness).steps();
    Set<String> mentioned =
        words(
            finding.dependencies().stream()
                .filter(edge -> edge.from() == witness || edge.to() == witness)
                .map(Dependency::explanation)
                .collect(Collectors.joining(" ", finding.summary() + " ", "")));
    long[] relevance =
        all.stream()
            .mapToLong(step -> words(step).stream().filter(mentioned::contains).count())
            .toArray();
    List<Integer> kept =
        IntStream.range(0, all.size())
            .boxed()
            .sorted(Comparator.comparingLong(i -> -relevance[i]))
            .limit(MAX_STEPS)
            .sorted()
            .toList();
    List<String> shown = new ArrayList<>();
    kept.forEach(i -> shown.add(text(all.get(i), MAX_STEP_LENGTH)));
    if (kept.size() < all.size()) {
      shown.add("(and " + NumberFormats.count(all.size() - kept.size(), "other step") + ")");
    }
    return shown;
  }

  /** Returns a text on one line, without its middle if it is long: lists differ at their ends. */
  static String text(String text, int maxLength) {
    // A colour code is part of the value, so it is escaped before OutputSanitizer would drop it.
    String line =
        OutputSanitizer.of(
            text.replace("\n", "\\n").replace("\r", "\\r").replace("\033", "\\u001b"));
    if (line.codePointCount(0, line.length()) <= maxLength) {
      return line;
    }
    return line.substring(0, line.offsetByCodePoints(0, maxLength / 2))
        + "…"
        + line.substring(line.offsetByCodePoints(line.length(), 1 - maxLength / 2));
  }

  private static Stream<Integer> preferring(int size, IntPredicate preferred) {
    return IntStream.range(0, size).boxed().sorted(Comparator.comparing(i -> !preferred.test(i)));
  }

  private static Set<String> words(String text) {
    return NON_WORD.splitAsStream(text).collect(Collectors.toSet());
  }
}
