package dev.faultline.protocols.stream.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.connector.SinkFact.SinkFailed;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says when and why a job failed, in one note for each cause. */
final class JobFailureNotes {
  private final NodeId jobManager;
  private final Map<Long, String> sinkErrorByAttempt = new HashMap<>();
  private final Map<String, List<Long>> timesByCause = new LinkedHashMap<>();

  JobFailureNotes(NodeId jobManager) {
    this.jobManager = jobManager;
  }

  void on(Fact fact, NodeId node, long time) {
    if (fact instanceof SinkFailed failed) {
      sinkErrorByAttempt.putIfAbsent(failed.attempt(), failed.error());
    } else if (fact instanceof JobFailed failed) {
      String error = sinkErrorByAttempt.remove(failed.attempt());
      boolean hasError = failed.cause() == FailureCause.SINK_FAILED && error != null;
      add(failed.cause().describe() + (hasError ? " with " + error : ""), time);
    } else if (fact instanceof Crashed && node.equals(jobManager)) {
      add("the job manager stopped", time);
    }
  }

  private void add(String cause, long time) {
    timesByCause.computeIfAbsent(cause, first -> new ArrayList<>()).add(time);
  }

  List<Diagnostic> notes() {
    List<Diagnostic> notes = new ArrayList<>();
    timesByCause.forEach((cause, times) ->
        notes.add(
            StreamDiagnostics.JOB_FAILED
                .of(
                    "the job failed "
                        + (times.size() == 1 ? "at " : times.size() + " times, first at ")
                        + Durations.words(Duration.ofNanos(times.getFirst()))
                        + ": "
                        + cause)
                .withSubject(cause)));
    return notes;
  }
}
