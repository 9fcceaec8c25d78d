package dev.faultline.reports.page;

import static dev.faultline.reports.page.ColumnWriter.Kind.DELTA;
import static dev.faultline.reports.page.ColumnWriter.Kind.PLAIN;
import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.history.LedgerContext;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.service.CustomOperation;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Lost;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the page's large numeric tables: events, lost messages and operations. */
record EventTables(Recording recording, NodeIndex nodes, StringTable names) {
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

  ColumnWriter steps(PageEventSelector selection) {
    ColumnWriter columns = new ColumnWriter(DELTA, DELTA, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN);
    for (Step step : recording.steps()) {
      if (selection.keeps(step)) {
        columns.row(
            step.event(),
            micros(step.time()),
            nodes.of(step.node()),
            KINDS.indexOf(step.kind()),
            names.indexOf(
                step.content() instanceof DecodedSegment decoded
                    ? decoded.describe()
                    : step.type()),
            step.cause() == 0 ? 0 : step.event() - step.cause(),
            step.message());
      }
    }
    return columns;
  }

  ColumnWriter lost() {
    ColumnWriter columns = new ColumnWriter(PLAIN, DELTA, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN);
    Map<Long, Long> senders = senders();
    for (Lost message : recording.lost()) {
      columns.row(
          senders.getOrDefault(message.message(), message.event()),
          micros(message.time()),
          nodes.of(message.from()),
          nodes.of(message.to()),
          names.indexOf(message.type()),
          names.indexOf(message.why()),
          message.message());
    }
    return columns;
  }

  /** Maps the number of each lost message to the event that sent it. */
  private Map<Long, Long> senders() {
    long[] lost = recording.lost().stream().mapToLong(Lost::message).sorted().toArray();
    Map<Long, Long> senders = new HashMap<>();
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Sending sending
          && Arrays.binarySearch(lost, sending.message()) >= 0) {
        senders.put(sending.message(), sending.event());
      }
    }
    return senders;
  }

  ColumnWriter operations(List<Operation> history, LedgerContext ledger) {
    ColumnWriter columns = new ColumnWriter(PLAIN, DELTA, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN, PLAIN);
    long invoked = 0;
    for (Operation operation : history) {
      // Operations still queued at the end come last, but a delta column must not decrease.
      invoked = Math.max(invoked, micros(operation.invoked()));
      columns.row(
          nodes.of(operation.client()),
          invoked,
          micros(operation.completed()) - micros(operation.invoked()),
          invoked - micros(operation.intended()),
          state(ledger.entryOf(operation).type()),
          names.indexOf(
              operation.operation() instanceof CustomOperation custom
                  ? custom.name()
                  : operation.operation().getClass().getSimpleName()),
          recording.beginning(operation.id()),
          recording.ending(operation.id()));
    }
    return columns;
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
