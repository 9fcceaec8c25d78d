package dev.faultline.protocols.stream.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricValue;
import dev.faultline.figures.Panel;
import dev.faultline.figures.Problem;
import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.stream.StreamFact.RecordEmitted;
import dev.faultline.protocols.stream.StreamFact.RecordProcessed;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.WindowResult;
import dev.faultline.protocols.stream.history.ConfiguredJobGuarantees;
import dev.faultline.protocols.stream.history.JobStatusTracker;
import dev.faultline.protocols.stream.history.TopicHistory;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The figures of a job. Times, lag and checkpoints are measured during the load. Records and
 * results are counted over the whole run, because the effects of a fault can come after the load.
 */
public final class StreamJobMetricCollector
    implements LostWritesMetricCollector, TopicHistory.Listener {
  private final StreamConfig config;
  private final ConfiguredJobGuarantees promises;
  private final JobStatusTracker job;
  private final TopicHistory topics;
  private final WindowLatencyMetricCollector latency;
  private final SourceMetricCollector sources;
  private final OutputMetricCollector output;
  private final CheckpointMetricCollector checkpoints;
  private final JobFailureNotes failures;
  private final CapacityNotes capacity;
  private long now;

  public StreamJobMetricCollector(StreamJobSetup setup, long warmUpNanos, long durationNanos) {
    MeasuredPeriod period = new MeasuredPeriod(warmUpNanos, durationNanos);
    this.config = setup.config();
    this.promises = new ConfiguredJobGuarantees(setup.config());
    this.job = new JobStatusTracker(setup);
    this.topics = new TopicHistory(setup.cluster(), this);
    this.latency = new WindowLatencyMetricCollector(period);
    this.sources = new SourceMetricCollector(setup, period, job);
    this.output = new OutputMetricCollector(setup, job);
    this.checkpoints = new CheckpointMetricCollector(setup, period, job);
    this.failures = new JobFailureNotes(setup.jobManager());
    this.capacity = new CapacityNotes(config, period);
  }

  @Override
  public List<Metric> metrics() {
    return Stream.of(
            WindowLatencyMetricCollector.FIGURES,
            SourceMetricCollector.FIGURES,
            OutputMetricCollector.FIGURES,
            CheckpointMetricCollector.FIGURES)
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public Metric lostWrites() {
    return OutputMetricCollector.LOST;
  }

  @Override
  public String writeNoun() {
    return "result";
  }

  @Override
  public Optional<List<Long>> lossTimes() {
    return topics.loss().isPresent() ? Optional.empty() : Optional.of(output.lossTimes(topics));
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    now = time;
    switch (fact) {
      case RecordEmitted emitted -> {
        sources.emitted(emitted, time);
        latency.emitted(emitted.event().timestamp());
      }
      case Acknowledged acknowledged -> output.acknowledged(acknowledged.batch());
      case KafkaFact kafka -> topics.on(kafka, node);
      case RecordProcessed processed -> capacity.processed(processed, time);
      // This is frequent, and no figure needs it.
      case WorkPending pending -> {}
      default -> {
        job.on(fact, node);
        capacity.on(fact);
        sources.on(fact, node, time);
        output.on(fact, time);
        checkpoints.on(fact, node, time);
        failures.on(fact, node, time);
      }
    }
  }

  @Override
  public void inputCommitted(Event event) {
    sources.changeLag(1, now);
  }

  @Override
  public void resultRead(WindowResult result) {
    latency.read(result, now);
    output.read(result);
  }

  @Override
  public Measurements measure(long end) {
    List<MetricValue> values = new ArrayList<>();
    List<Panel> panels = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    checkpoints.outage(end).ifPresent(problems::add);
    if (topics.loss().isPresent()) {
      metrics().stream()
          .filter(figure -> !CheckpointMetricCollector.FIGURES.contains(figure))
          .forEach(figure -> values.add(figure.unmeasured(topics.loss().orElseThrow())));
    } else {
      List<WindowLatencyMetricCollector.Missing> missing =
          latency.missing(output.expectedWindows(topics), output.lostWindows(topics), end);
      values.addAll(latency.values(missing));
      values.addAll(sources.values(end));
      values.addAll(output.values(topics, sources.hasRecovered(), sources.hasReadAll(topics)));
      // An outage or a lost result delays results too, and is reported as the cause.
      if (problems.isEmpty() && output.lostWindows(topics).isEmpty()) {
        latency
            .delay(missing, promises.expectedDelay(), end, sources.hasReadAll(topics))
            .ifPresent(problems::add);
      }
      problems.addAll(output.problems(topics));
      panels.addAll(List.of(latency.panel(missing), sources.panel(end)));
    }
    values.addAll(checkpoints.values(end));
    panels.add(checkpoints.panel(end));
    return new Measurements(values, panels)
        .withDiagnostics(diagnostics(values, !problems.isEmpty(), end))
        .withInapplicable(
            promises.hasCheckpoints() ? List.of() : CheckpointMetricCollector.OF_CHECKPOINTS)
        .withProblems(problems);
  }

  private List<Diagnostic> diagnostics(List<MetricValue> values, boolean hasProblems, long end) {
    List<Diagnostic> found = new ArrayList<>();
    job.permanentFailure()
        .map(text -> job.hasReachedRestartLimit() ? text + "; " + whyNoRestart() : text)
        .map(StreamDiagnostics.PERMANENT_FAILURE::of)
        .or(() -> topics.loss().map(StreamDiagnostics.INPUT_LOST::of))
        .or(() ->
            Optional.of(StreamDiagnostics.GUARANTEE.of(promises.describe()))
                .filter(any -> hasInexactResults(values)))
        .ifPresent(found::add);
    found.addAll(failures.notes());
    checkpoints
        .unmeasuredExpiries()
        .map(StreamDiagnostics.UNMEASURED_EXPIRIES::of)
        .ifPresent(found::add);
    if (hasProblems || !failures.notes().isEmpty()) {
      found.add(
          StreamDiagnostics.INPUT_FIGURES.of(
              "latency, availability and impact are those of the writes to the input topic"));
    }
    found.addAll(capacity.diagnose(sources.maxLag(), end));
    return found;
  }

  private static boolean hasInexactResults(List<MetricValue> values) {
    List<Metric> errors =
        List.of(
            OutputMetricCollector.LOST,
            OutputMetricCollector.DUPLICATES,
            OutputMetricCollector.COUNTED_TWICE);
    return values.stream()
        .anyMatch(value -> errors.contains(value.metric()) && value.knownAmount().orElse(0.0) > 0);
  }

  private String whyNoRestart() {
    FlinkConfig flink = config.flink();
    return switch (flink.restartStrategy()) {
      case NONE -> "the restart strategy allows no restart";
      case FIXED_DELAY ->
          "restart-strategy.fixed-delay.attempts ("
              + flink.fixedDelayAttempts()
              + ") was used up; healthy periods do not reset the count";
      case EXPONENTIAL_DELAY ->
          "restart-strategy.exponential-delay.attempts-before-reset-backoff ("
              + flink.attemptsBeforeReset()
              + ") was used up";
    };
  }

  static MetricValue count(Metric figure, long count, boolean isFinal) {
    return isFinal
        ? figure.exactly(count)
        : figure.atLeast(count, "the job had not caught up when the run ended");
  }
}
