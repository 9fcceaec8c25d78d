package dev.faultline.scenario.datafile;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The kinds of time column, arrival times and durations, and how their headings are matched. */
public enum TimeColumnKind {
  ARRIVALS("arrivals", "'time', 'date' or 'arriv'") {
    @Override
    int rank(String words) {
      if (words.contains("arriv")) {
        return 1;
      }
      if (DURATIONS.rank(words) > 0 || words.matches(".*(time ?out|time ?zone|(up|life)time).*")) {
        return 0;
      }
      if (words.matches(".*\\b(end|finish|complet|updat).*")) {
        return words.matches(".*(time|date).*") ? 5 : 0;
      }
      if (words.matches(".*(time ?stamp|\\bstart(ed)?( ?time| at|\\b$)|\\bts\\b|\\bepoch\\b).*")) {
        return 2;
      }
      if (words.contains("time")) {
        return 3;
      }
      return words.matches(".*\\b(date|offset|start|created).*") ? 4 : 0;
    }
  },

  DURATIONS("durations", "'latency', 'duration' or 'elapsed'") {
    @Override
    int rank(String words) {
      if (words.matches(".*(latency|duration).*")) {
        return 1;
      }
      return words.matches(
              ".*(elapsed|(response|service|processing) ?time|time ?taken|\\b(rtt?|took)\\b).*")
          ? 2
          : 0;
    }
  };

  private final String plural;
  private final String examples;

  TimeColumnKind(String plural, String examples) {
    this.plural = plural;
    this.examples = examples;
  }

  /** Ranks how well the words of a heading match: 1 is best, and 0 is no match. */
  abstract int rank(String words);

  /** Returns the columns whose headings match, best first. */
  public List<Integer> candidates(List<String> headings) {
    List<Integer> ranks =
        headings.stream()
            .map(heading -> rank(String.join(" ", DataFileTimeUnit.words(heading))))
            .toList();
    return IntStream.range(0, headings.size())
        .filter(column -> ranks.get(column) > 0)
        .boxed()
        .sorted(Comparator.comparing(ranks::get))
        .toList();
  }

  public String plural() {
    return plural;
  }

  /** Returns typical words of matching headings, for messages. */
  public String examples() {
    return examples;
  }
}
