package dev.faultline.diagnostic;

import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Merges the diagnostics of several runs by their ids and subjects. */
public final class DiagnosticCounter {
  private static final Pattern NUMBER = Pattern.compile("\\d[\\d. ]*");

  private final Map<List<String>, Count> counts = new LinkedHashMap<>();
  private long runs;

  private static final class Count {
    final Diagnostic first;
    long runs;
    boolean isUniform = true;

    Count(Diagnostic first) {
      this.first = first;
    }
  }

  /** Counts one run. */
  public void add(List<Diagnostic> ofRun) {
    runs++;
    Map<List<String>, Integer> seen = new HashMap<>();
    for (Diagnostic diagnostic : ofRun) {
      // Several of a type in one run stay apart, in their order.
      List<String> key = new ArrayList<>(key(diagnostic));
      key.add(seen.merge(key(diagnostic), 1, Integer::sum).toString());
      Count count = counts.computeIfAbsent(key, any -> new Count(diagnostic));
      count.runs++;
      count.isUniform &= count.first.equals(diagnostic);
    }
  }

  /** A plain note has neither an id nor a subject of its own, so its words identify it. */
  private static List<String> key(Diagnostic diagnostic) {
    return List.of(
        diagnostic.id(),
        CommonDiagnostics.NOTE.matches(diagnostic)
            ? NUMBER.matcher(diagnostic.text()).replaceAll("")
            : diagnostic.subject());
  }

  /** Returns the first of each, with its number of runs unless all of them have the same text. */
  public List<Diagnostic> merged() {
    return counts.values().stream().map(this::counted).toList();
  }

  private Diagnostic counted(Count count) {
    if (count.isUniform && count.runs == runs) {
      return count.first;
    }
    return count.first.withText(
        "in "
            + NumberFormats.count(count.runs)
            + " of "
            + NumberFormats.count(runs, "run")
            + (count.isUniform ? ": " : ", such as: ")
            + count.first.text());
  }
}
