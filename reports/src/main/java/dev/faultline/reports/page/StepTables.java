package dev.faultline.reports.page;

import dev.faultline.history.LedgerContext;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.ColumnWriter.Kind;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Lost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the page's large numeric tables: events, lost messages and operations. */
final class StepTables {
  /** The event kinds, in the same order as {@code KINDS} in the page's {@code data.ts}. */
  private static final List<EventKind> KINDS =
      List.of(
          EventKind.START,
          EventKind.MESSAGE,
          EventKind.TIMER,
          EventKind.SYNC,
          EventKind.SYNC_FAILED,
          EventKind.OPERATION,
          EventKind.FAULT,
          EventKind.FAULT_END);

  private final Recording recording;
  private final NodeIndex nodes;
  private final StringTable names;

  StepTables(Recording recording, NodeIndex nodes, StringTable names) {
    this.recording = recording;
    this.nodes = nodes;
    this.names = names;
  }

  Packed steps(PageEventSelector selection) {
    ColumnWriter columns =
        new ColumnWriter(
            Kind.DELTA, Kind.DELTA, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN);
    for (Step step : recording.steps()) {
      if (selection.keeps(step)) {
        columns.row(
            step.event(),
            MicrosecondConverter.of(step.time()),
            nodes.of(step.node()),
            KINDS.indexOf(step.kind()),
            names.indexOf(step.type()),
            step.cause() == 0 ? 0 : step.event() - step.cause(),
            step.message());
      }
    }
    return columns.packed();
  }

  Packed lost() {
    ColumnWriter columns =
        new ColumnWriter(
            Kind.PLAIN, Kind.DELTA, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN, Kind.PLAIN);
    Map<Long, Long> senders = senders();
    for (Lost message : recording.lost()) {
      columns.row(
          senders.getOrDefault(message.message(), message.event()),
          MicrosecondConverter.of(message.time()),
          nodes.of(message.from()),
          nodes.of(message.to()),
          names.indexOf(message.type()),
          names.indexOf(message.why()),
          message.message());
    }
    return columns.packed();
  }

  /** Maps the number of each lost message to the event that sent it. */
  private Map<Long, Long> senders() {
    Set<Long> lost = recording.lost().stream().map(Lost::message).collect(Collectors.toSet());
    Map<Long, Long> senders = new HashMap<>();
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending && lost.contains(sending.message())) {
        senders.put(sending.message(), sending.event());
      }
    }
    return senders;
  }

  Packed operations(List<Operation> history, LedgerContext ledger) {
    ColumnWriter columns =
        new ColumnWriter(
            Kind.PLAIN,
            Kind.DELTA,
            Kind.PLAIN,
            Kind.PLAIN,
            Kind.PLAIN,
            Kind.PLAIN,
            Kind.PLAIN,
            Kind.PLAIN);
    long invoked = 0;
    for (Operation operation : history) {
      // Operations still queued at the end come last, but a delta column must not decrease.
      invoked = Math.max(invoked, MicrosecondConverter.of(operation.invoked()));
      columns.row(
          nodes.of(operation.client()),
          invoked,
          MicrosecondConverter.of(operation.completed())
              - MicrosecondConverter.of(operation.invoked()),
          invoked - MicrosecondConverter.of(operation.intended()),
          state(ledger.entryOf(operation).type()),
          names.indexOf(operation.operation().getClass().getSimpleName()),
          recording.beginning(operation.id()),
          recording.ending(operation.id()));
    }
    return columns.packed();
  }

  private static long state(OperationClass type) {
    return switch (type) {
      case SUCCEEDED -> 0;
      case FAILED -> 1;
      case TIMED_OUT -> 2;
      case REFUSED -> 3;
      case NEVER_STARTED -> 4;
      case OPEN_AT_END, CLIENT_DIED -> 5;
    };
  }
}
