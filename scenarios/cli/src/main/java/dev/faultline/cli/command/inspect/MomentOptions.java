package dev.faultline.cli.command.inspect;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.recording.Recording;
import dev.faultline.recording.RecordingWindow;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.MomentFinder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that select one part of a run for {@code explain}. */
final class MomentOptions {
  // A window begins this far before a selected event or fault, to include its causes.
  private static final long EVENTS_BEFORE = 20_000;
  private static final long NANOS_BEFORE = 200_000_000;

  @Option(
      names = "--fault",
      paramLabel = "N",
      description = "Explain the Nth fault of the run, counted from 1.")
  private @Nullable Integer fault;

  @Option(
      names = "--operation",
      paramLabel = "ID",
      description = "Explain an operation; ids count from 0 in the order of invocation.")
  private @Nullable Long operation;

  @Option(
      names = "--event",
      paramLabel = "N",
      description = "Explain what led to an event, such as an election.")
  private @Nullable Long event;

  /** Returns whether a part is selected; throws if several are. */
  boolean selectsOne(CommandLine command) {
    long count = Stream.of(fault, operation, event).filter(Objects::nonNull).count();
    if (count > 1) {
      throw new ParameterException(command, "give only one of --fault, --operation and --event");
    }
    return count == 1;
  }

  /** Returns the part to record of a run that is too long to keep whole. */
  RecordingWindow window(ExplanationInput account, CommandLine command) {
    long never = Long.MAX_VALUE;
    long events = account.recording().events();
    if (event != null && (event < 1 || event > events)) {
      throw outOfRange(command, "--event " + event, 1, events);
    }
    long nanosPerEvent = account.recording().timeOf(events) / events;
    long lead = Math.min(NANOS_BEFORE, EVENTS_BEFORE * nanosPerEvent);
    return new RecordingWindow(
        event == null ? never : event - EVENTS_BEFORE,
        fault == null ? never : fault(fault, account, command).from() - lead,
        operation == null ? never : operation);
  }

  private static FaultSpan fault(int number, ExplanationInput account, CommandLine command) {
    List<FaultSpan> faults = account.faults();
    if (number < 1 || number > faults.size()) {
      throw outOfRange(command, "--fault " + number, 1, faults.size());
    }
    return faults.get(number - 1);
  }

  /** Returns the story of the selected part; throws if the run has no such part. */
  Moment find(ExplanationInput account, DrawnState state, CommandLine command) {
    MomentFinder finder = new MomentFinder(account, state);
    if (fault != null) {
      return finder.ofFault(fault(fault, account, command));
    }
    if (operation != null) {
      return finder.ofOperation(operation(operation, account, finder.operations(), command));
    }
    Recording recording = account.recording();
    long first = recording.events() - recording.steps().size() + 1;
    return finder.ofEvent(
        recording
            .step(Objects.requireNonNull(event))
            .orElseThrow(() -> outOfRange(command, "--event " + event, first, recording.events())));
  }

  private static Operation operation(
      long id, ExplanationInput account, List<Operation> kept, CommandLine command) {
    Optional<Operation> found = kept.stream().filter(each -> each.id() == id).findFirst();
    if (found.isPresent()) {
      return found.get();
    }
    long last = kept.stream().mapToLong(Operation::id).max().orElse(-1);
    if (id >= 0 && id < last) {
      throw new ParameterException(
          command, "--operation " + id + ": it never started, because its client was busy or down");
    }
    throw account.recording().forgotten() > 0 || account.recording().isPastWindow()
        ? new ParameterException(command, "--operation " + id + ": no such operation started")
        : outOfRange(command, "--operation " + id, 0, last);
  }

  private static ParameterException outOfRange(
      CommandLine command, String option, long first, long last) {
    return new ParameterException(
        command,
        option
            + (last < first
                ? ": the run has none"
                : ": expected a number from " + first + " to " + last));
  }
}
