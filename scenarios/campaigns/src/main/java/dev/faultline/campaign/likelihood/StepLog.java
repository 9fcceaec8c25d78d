package dev.faultline.campaign.likelihood;

import dev.faultline.check.Model;
import dev.faultline.execution.SimulationStartListener;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.Scenario;
import dev.faultline.service.Service;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Runs a variant of a failing scenario with a trace, and describes some of its steps. */
final class StepLog {
  /** The most trace entries that are kept. */
  static final int MAX_ENTRIES = 5_000;

  private final List<FaultSpan> beginning;
  private final List<FaultSpan> ending;
  private final List<Operation> completing;
  private final Optional<Model<?, ?, ?>> model;

  /**
   * An event with what it reported, or a lost message.
   *
   * @param time virtual nanoseconds
   */
  record Step(long event, long time, boolean isEvent, String text) {
    private static final int MAX_LENGTH = 160;

    /** Returns the start of the text; one event may report hundreds of facts. */
    String brief() {
      return text.codePointCount(0, text.length()) <= MAX_LENGTH
          ? text
          : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH - 1)) + "…";
    }
  }

  /**
   * The steps of a run.
   *
   * @param until the time before which no selected step is missing
   * @param events the number of events that were run
   */
  record Steps(List<Step> steps, long until, long events) {}

  private StepLog(RunResult result, Optional<Model<?, ?, ?>> model, LongPredicate times) {
    this.beginning = new ArrayList<>(result.faults());
    beginning.removeIf(span -> !span.skipped().isEmpty());
    this.ending = new ArrayList<>(beginning);
    this.completing = new ArrayList<>(result.history());
    completing.removeIf(operation -> !times.test(operation.completed()));
    this.model = model;
  }

  /** Returns the first steps at the selected virtual times. */
  static Steps of(
      FailingRun run, Scenario variant, LongPredicate times, SimulationStartListener listener) {
    List<TraceEntry> entries = new ArrayList<>();
    Options traced =
        Options.DEFAULT.tracing(entry -> {
          if (times.test(entry.time()) && !(entry instanceof TraceEntry.Sent)) {
            entries.add(entry);
          }
        });
    Simulation simulation = run.start(variant, traced, listener);
    simulation.beforeEach(
        time -> simulation.trace(times.test(time) && entries.size() < MAX_ENTRIES));
    RunResult result = run.finish(simulation);
    long until = entries.size() < MAX_ENTRIES ? Long.MAX_VALUE : entries.getLast().time();
    StepLog log =
        new StepLog(
            result,
            run.protocols().service(variant).flatMap(Service::model),
            time -> times.test(time) && time <= until);
    return new Steps(log.describe(entries), until, result.events());
  }

  private List<Step> describe(List<TraceEntry> entries) {
    List<Step> steps = new ArrayList<>();
    int current = -1;
    for (TraceEntry entry : entries) {
      if (entry instanceof Handled event) {
        current = steps.size();
        steps.add(new Step(event.id(), event.time(), true, action(event) + response(event)));
      } else if (entry instanceof TraceEntry.Reported fact && current >= 0) {
        Step step = steps.get(current);
        String text = step.text() + "; " + fact.fact().describe();
        steps.set(current, new Step(step.event(), step.time(), true, text));
      } else if (entry instanceof TraceEntry.Lost lost) {
        String why = lost.why().equals("lost") ? "" : " (" + lost.why() + ")";
        String text = lost.type() + " from " + lost.from() + " to " + lost.to() + " is lost" + why;
        steps.add(new Step(lost.event(), lost.time(), false, text));
      }
    }
    return steps;
  }

  private String action(Handled event) {
    return switch (event.kind()) {
      case START -> event.node() + " starts";
      case MESSAGE ->
          event.node()
              + " receives "
              + event.type()
              + event.peer().map(peer -> " from " + peer).orElse("");
      case TIMER -> "timer '" + event.type() + "' of " + event.node() + " fires";
      case SYNC -> event.node() + " completes a sync";
      case SYNC_FAILED -> "a sync of " + event.node() + " fails";
      case OPERATION ->
          event.node() + " begins " + (event.content().isEmpty() ? event.type() : event.content());
      case FAULT -> fault(event, beginning);
      case FAULT_END -> "end of " + fault(event, ending);
    };
  }

  private static String fault(Handled event, List<FaultSpan> left) {
    Optional<FaultSpan> fault =
        left.stream()
            .filter(span -> span.isOfType(event.type()))
            .filter(
                span -> (event.kind() == EventKind.FAULT ? span.from() : span.to()) == event.time())
            .findFirst();
    fault.ifPresent(left::remove);
    return fault.map(FaultSpan::title).orElse(event.type());
  }

  /** Describes the operation that a client completed successfully in an event, if any. */
  @SuppressWarnings("unchecked") // The operations of a history are those of its service's model.
  private String response(Handled event) {
    for (Operation operation : completing) {
      if (operation.completed() == event.time()
          && operation.client().equals(event.node())
          && operation.outcome() instanceof Outcome.Ok<?>(Object result)) {
        completing.remove(operation);
        return "; "
            + model
                .map(used ->
                    ((Model<?, Object, Object>) used)
                        .describe(operation.operation(), Optional.of(result)))
                .orElse(operation.operation() + " returns " + result);
      }
    }
    return "";
  }
}
