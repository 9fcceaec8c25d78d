package dev.faultline.protocols.stream.metrics;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Problem;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.LateRecord;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.SinkFact.ResultWritten;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.protocols.stream.history.EventWindowAssigner;
import dev.faultline.protocols.stream.history.JobStatusTracker;
import dev.faultline.protocols.stream.history.KeyedWindow;
import dev.faultline.protocols.stream.history.TopicHistory;
import dev.faultline.protocols.stream.history.WindowedEventSet;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the results that downstream readers get differ from exactly-once output. */
final class OutputMetricCollector {
  static final Metric DUPLICATES =
      new Metric("duplicateResults", "duplicate results", MetricUnit.COUNT);
  static final Metric LOST = new Metric("lostResults", "lost results", MetricUnit.COUNT);
  static final Metric COUNTED_TWICE =
      new Metric("recordsCountedTwice", "records counted twice", MetricUnit.COUNT);
  private static final Metric LATE = new Metric("lateRecords", "late records", MetricUnit.COUNT);
  private static final Metric RESULTS = new Metric("results", "results read", MetricUnit.COUNT);
  static final List<Metric> FIGURES = List.of(DUPLICATES, LOST, COUNTED_TWICE, LATE, RESULTS);

  private static final int MIN_NOTABLE_LATE_RECORDS = 10;

  /** A result that only checkpoints after {@code afterCheckpoint} cover. */
  private record Written(long attempt, long afterCheckpoint, WindowResult result, long time) {}

  private record Dropped(long afterCheckpoint, LateRecord fact) {}

  private final StreamJobSetup setup;
  private final JobStatusTracker job;
  private final WindowedEventSet read;
  private final WindowedEventSet acknowledged;
  private final WindowedEventSet late;
  private final List<Dropped> lateRecords = new ArrayList<>();
  private final Set<Event> countedTwice = new HashSet<>();

  /** The results that no restart has rolled back, so that the job does not compute them again. */
  private final List<Written> written = new ArrayList<>();

  private final NavigableSet<Long> crashes = new TreeSet<>();
  private final long[] lastSnapshots;
  private long completedCheckpoint;
  private long results;
  private long duplicates;

  OutputMetricCollector(StreamJobSetup setup, JobStatusTracker job) {
    this.setup = setup;
    this.job = job;
    this.read = new WindowedEventSet(setup);
    this.acknowledged = new WindowedEventSet(setup);
    this.late = new WindowedEventSet(setup);
    this.lastSnapshots = new long[setup.parallelism()];
  }

  void on(Fact fact, long time) {
    switch (fact) {
      case ResultWritten write when write.attempt() == job.attempt() ->
          written.add(
              new Written(write.attempt(), lastSnapshots[write.subtask()], write.result(), time));
      case SinkSnapshot snapshot when snapshot.attempt() == job.attempt() ->
          lastSnapshots[snapshot.subtask()] = snapshot.checkpoint();
      case Crashed() -> crashes.add(time);
      case CheckpointCompleted completed -> completedCheckpoint = completed.checkpoint();
      case JobStarted started -> {
        completedCheckpoint = started.checkpoint();
        written.removeIf(each -> each.afterCheckpoint() >= completedCheckpoint);
        lateRecords.removeIf(each -> each.afterCheckpoint() >= completedCheckpoint);
        Arrays.fill(lastSnapshots, completedCheckpoint);
      }
      case LateRecord dropped -> {
        late.add(dropped.event(), dropped.windowEnd());
        if (dropped.attempt() == job.attempt()) {
          lateRecords.add(new Dropped(lastSnapshots[dropped.subtask()], dropped));
        }
      }
      default -> {}
    }
  }

  void acknowledged(RecordBatch batch) {
    WindowResult.allIn(batch).forEach(acknowledged::addAll);
  }

  void read(WindowResult result) {
    results++;
    duplicates += read.count(result) > 0 ? 1 : 0;
    boolean allNew = true;
    for (Event event : result.events()) {
      allNew &= read.add(event, result.end());
    }
    if (!allNew) {
      Set<Event> distinct = new HashSet<>();
      for (Event event : result.events()) {
        if (!distinct.add(event)) {
          countedTwice.add(event);
        }
      }
    }
  }

  /** Returns the results that nobody has read or will read. */
  private List<Written> lost(TopicHistory topics) {
    WindowedEventSet unstable = new WindowedEventSet(setup);
    topics.forEachUnstable(unstable::addAll);
    boolean isReplicated = topics.isFullyCommitted();
    return written.stream()
        .filter(each -> isFinal(each, isReplicated))
        .filter(each -> !read.containsAll(each.result()) && !unstable.containsAll(each.result()))
        .toList();
  }

  /** Returns whether the sink has sent a result for the last time. */
  private boolean isFinal(Written each, boolean isReplicated) {
    if (setup.config().connector().isTransactional()) {
      return each.afterCheckpoint() < completedCheckpoint;
    }
    return isReplicated
        && (each.attempt() < job.attempt()
            || (job.isRunning() && acknowledged.containsAll(each.result())));
  }

  /** Returns, with repetitions, the windows of the input for which readers can expect a result. */
  Stream<KeyedWindow> expectedWindows(TopicHistory topics) {
    EventWindowAssigner windows = EventWindowAssigner.of(setup.config().window());
    return topics
        .events()
        .<KeyedWindow>mapMulti((event, expected) -> {
          for (long end : windows.endsOf(event)) {
            if (!late.contains(event, end)) {
              expected.accept(new KeyedWindow(end, event.key()));
            }
          }
        });
  }

  Set<KeyedWindow> lostWindows(TopicHistory topics) {
    return lost(topics).stream()
        .map(Written::result)
        .map(KeyedWindow::of)
        .collect(Collectors.toSet());
  }

  /** Dates each lost result by the crash that followed it, or else by when it was written. */
  List<Long> lossTimes(TopicHistory topics) {
    return lost(topics).stream()
        .map(each -> Objects.requireNonNullElse(crashes.ceiling(each.time()), each.time()))
        .toList();
  }

  /** Returns the number of records that a window lacks because they came after the watermark. */
  private long droppedAsLate() {
    return lateRecords.stream()
        // A record that a restart reads again may be on time then.
        .filter(each -> job.isRunning() || each.afterCheckpoint() < completedCheckpoint)
        .map(Dropped::fact)
        .filter(each -> !read.contains(each.event(), each.windowEnd()))
        .map(LateRecord::event)
        .distinct()
        .count();
  }

  /** Any watermark drops a few stragglers, so only a notable share of the input is a problem. */
  private Optional<Problem> lateness(TopicHistory topics) {
    long dropped = droppedAsLate();
    if (dropped < MIN_NOTABLE_LATE_RECORDS) {
      return Optional.empty();
    }
    long input = topics.events().count();
    if ((double) dropped <= ProblemThresholds.NOTABLE_SHARE * (double) input) {
      return Optional.empty();
    }
    return Optional.of(
        LATE.problem(
                NumberFormats.count(dropped)
                    + " of "
                    + NumberFormats.count(input, "record")
                    + " were dropped as late")
            .withCause(
                "the watermark, which trails the largest timestamps by outOfOrderness, had passed"
                    + " their windows; end-to-end times omit windows that have only late records")
            .withLimitBelow((double) dropped));
  }

  List<Problem> problems(TopicHistory topics) {
    return Stream.of(
            LOST.problemIfAny(lost(topics).size(), "result", "lost"),
            lateness(topics),
            COUNTED_TWICE.problemIfAny(countedTwice.size(), "record", "counted twice"),
            DUPLICATES.problemIfAny(duplicates, "duplicate result", "written"))
        .flatMap(Optional::stream)
        .toList();
  }

  List<MetricValue> values(TopicHistory topics, boolean hasRecovered, boolean hasReadAll) {
    long lost = lost(topics).size();
    long unread = written.stream().filter(each -> !read.containsAll(each.result())).count();
    boolean isFinal = hasRecovered && unread == lost;
    return List.of(
        StreamJobMetricCollector.count(DUPLICATES, duplicates, isFinal),
        StreamJobMetricCollector.count(LOST, lost, isFinal),
        StreamJobMetricCollector.count(COUNTED_TWICE, countedTwice.size(), isFinal),
        StreamJobMetricCollector.count(LATE, droppedAsLate(), isFinal && hasReadAll),
        StreamJobMetricCollector.count(RESULTS, results, isFinal && hasReadAll));
  }
}
