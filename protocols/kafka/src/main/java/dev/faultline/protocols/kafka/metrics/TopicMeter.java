package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.history.OpenTransactions;
import dev.faultline.protocols.kafka.history.RecordOrder;
import dev.faultline.protocols.kafka.history.RecordSet;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.results.LogFigures.TopicFigures;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares what the producers of a topic were told with what its logs finally hold. */
final class TopicMeter {
  private final RecordSet acknowledged = new RecordSet();
  private final Set<RecordBatch> aborted = new HashSet<>();

  void acknowledged(RecordBatch batch) {
    for (LogRecord record : batch.records()) {
      acknowledged.add((Data) record);
    }
  }

  void aborted(RecordBatch batch) {
    aborted.add(batch);
  }

  TopicFigures figures(String name, List<PartitionMeter> partitions) {
    Scan scan = new Scan();
    partitions.forEach(scan::read);
    return new TopicFigures(
        name,
        acknowledged.size(),
        acknowledged.size() - scan.found,
        scan.duplicated,
        scan.reordered,
        scan.abortedVisible);
  }

  private final class Scan {
    final RecordSet seen = new RecordSet();
    long found;
    long duplicated;
    long reordered;
    long abortedVisible;

    void read(PartitionMeter partition) {
      OpenTransactions open = new OpenTransactions();
      RecordOrder order = new RecordOrder(seen);
      partition.readLog(entry -> {
        List<LogEntry> decided = open.add(entry);
        if (!OpenTransactions.isAbortMarker(entry)) {
          decided.forEach(visible -> count(visible.batch(), order));
        }
      });
      // A commit is acknowledged before its markers are written.
      for (LogEntry entry : open.undecided()) {
        for (LogRecord record : entry.batch().records()) {
          found += seen.add((Data) record) && acknowledged.contains((Data) record) ? 1 : 0;
        }
      }
    }

    private void count(RecordBatch batch, RecordOrder order) {
      abortedVisible += batch.transactional() && aborted.contains(batch) ? batch.size() : 0;
      for (LogRecord record : batch.records()) {
        RecordOrder.Arrival arrival = order.add((Data) record);
        if (arrival == RecordOrder.Arrival.DUPLICATE) {
          duplicated++;
        } else {
          found += acknowledged.contains((Data) record) ? 1 : 0;
          reordered += arrival == RecordOrder.Arrival.REORDERED ? 1 : 0;
        }
      }
    }
  }
}
