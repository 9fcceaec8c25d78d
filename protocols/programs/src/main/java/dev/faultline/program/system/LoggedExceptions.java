package dev.faultline.program.system;

import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the exceptions in the logs of a run whose root cause is not the usual result of a fault.
 */
final class LoggedExceptions {

  private static final Pattern NAME =
      Pattern.compile("(?<![\\w.])(?:[a-z]\\w*+\\.)++[A-Z][\\w$]*(?:Exception|Error)(?![\\w$.])");

  /** What lost connections, absent servers, shutdowns and failing disks cause. */
  private static final Pattern USUAL =
      Pattern.compile(
          "(\\.Connect|ConnectionLoss|Disconnect|Socket|NoRouteToHost|Closed\\w*|Close|EOF|EndOfStream"
              + "|Timeout|TimedOut|Interrupted(IO)?|Cancel\\w*|Not\\w*Leader\\w*|Unavailable|NotAvailable)Exception"
              + "|(?i:connection (is )?(refused|reset|closed|broken)|broken pipe|timed out|timeout (was )?(reached|expired)"
              + "|no space left on device|input/output error)");

  /** The jar that Logback and Log4j name after a frame. */
  private static final Pattern PACKAGING = Pattern.compile(" ~?\\[.*]$");

  private static final Predicate<String> IN_JDK =
      Pattern.compile("^at (java|jdk|sun)\\.").asPredicate();

  private static final Pattern WORD_WITH_DIGIT = Pattern.compile("\\b\\w*\\d\\w*");

  /** The length of the start of a message that tells kinds of exception apart. */
  private static final int KIND_LENGTH = 30;

  private static final int MAX_KINDS = 1_000;
  private static final int MAX_FRAMES = 12;
  private static final int MAX_SHOWN = 3;

  /** An exception with its causes, which may still be growing. */
  private static final class Report {
    final NodeId node;
    final long time;
    final long number;
    String rootCause;
    List<String> frames = new ArrayList<>();
    boolean isInSuppressed;
    long count = 1;
    long lastTime;

    Report(NodeId node, long time, long number, String exception) {
      this.node = node;
      this.time = time;
      this.lastTime = time;
      this.number = number;
      this.rootCause = exception;
    }

    /** Of consecutive frames of the JDK, only the method that the program called is of interest. */
    void addFrame(String frame) {
      if (!frames.isEmpty() && IN_JDK.test(frame) && IN_JDK.test(frames.getLast())) {
        frames.removeLast();
      }
      frames.add(frame);
    }
  }

  private final Map<NodeId, Report> open = new TreeMap<>();
  private final Map<String, Report> byKind = new LinkedHashMap<>();
  private long reports;

  void add(NodeId node, long time, String line) {
    String text = line.strip();
    Report report = open.get(node);
    if (text.startsWith("at ")) {
      if (report != null && !report.isInSuppressed && report.frames.size() < MAX_FRAMES) {
        report.addFrame(PACKAGING.matcher(text).replaceFirst(""));
      }
    } else if (report != null && text.startsWith("Suppressed: ")) {
      report.isInSuppressed = true;
    } else if (text.contains("Exception") || text.contains("Error")) {
      // Of the exceptions that one line names, the last is the cause of the others.
      NAME.matcher(line)
          .results()
          .map(MatchResult::start)
          .reduce((outer, inner) -> inner)
          .ifPresent(start -> addException(node, time, line, start));
    }
  }

  private void addException(NodeId node, long time, String line, int start) {
    String exception = line.substring(start);
    Report report = open.get(node);
    if (report == null || !line.strip().startsWith("Caused by: ")) {
      // A message often names the exception whose stack trace follows it.
      if (report == null || report.time != time || !report.frames.isEmpty() || start > 0) {
        close(node);
      }
      open.put(node, new Report(node, time, ++reports, exception));
    } else if (!report.isInSuppressed || line.startsWith("Caused by: ")) {
      report.rootCause = exception;
      report.frames = new ArrayList<>();
      report.isInSuppressed = false;
    }
  }

  private void close(NodeId node) {
    Report report = open.remove(node);
    if (report == null || USUAL.matcher(report.rootCause).find()) {
      return;
    }
    String kind = kind(report.rootCause);
    Report known = byKind.get(kind);
    if (known == null) {
      if (byKind.size() < MAX_KINDS) {
        byKind.put(kind, report);
      }
      return;
    }
    // The reports of different nodes are not closed in order.
    Report first = report.number < known.number ? report : known;
    first.count = known.count + 1;
    first.lastTime = Math.max(known.lastTime, report.time);
    if (first.frames.isEmpty()) {
      first.frames = known.frames.isEmpty() ? report.frames : known.frames;
    }
    byKind.put(kind, first);
  }

  private static String kind(String exception) {
    String[] parts = exception.split("[^\\w.$]+", 2);
    String message = WORD_WITH_DIGIT.matcher(parts.length > 1 ? parts[1] : "").replaceAll("0");
    return parts[0] + " " + message.substring(0, Math.min(KIND_LENGTH, message.length()));
  }

  /** Returns the kinds of exception in logs that have ended. */
  Set<String> kinds() {
    List.copyOf(open.keySet()).forEach(this::close);
    return byKind.keySet();
  }

  /** Describes the first few exceptions, and the most frequent one. */
  String describe(Set<String> harmlessKinds) {
    List<Report> unusual =
        kinds().stream()
            .filter(kind -> !harmlessKinds.contains(kind))
            .map(byKind::get)
            .sorted(Comparator.comparingLong(report -> report.number))
            .toList();
    List<Report> mostFrequent =
        unusual.stream().max(Comparator.comparingLong(report -> report.count)).stream().toList();
    return Stream.concat(unusual.stream().limit(MAX_SHOWN), mostFrequent.stream())
        .distinct()
        .map(report ->
            describe(report, report.equals(unusual.getFirst()), mostFrequent.contains(report)))
        .collect(Collectors.joining());
  }

  private static String describe(Report report, boolean isFirst, boolean isMostFrequent) {
    String repeats =
        report.count == 1
            ? ""
            : "; "
                + NumberFormats.count(report.count, "time")
                + " in all logs until "
                + NumberFormats.moment(report.lastTime);
    String heading =
        (isFirst ? "first" : "another")
            + " unusual exception: "
            + report.node
            + " at "
            + NumberFormats.moment(report.time)
            + repeats;
    return Stream.concat(
            Stream.of(heading, report.rootCause),
            report.frames.stream().limit(isFirst || isMostFrequent ? MAX_FRAMES : 0))
        .collect(Collectors.joining("\n  ", "", "\n"));
  }
}
