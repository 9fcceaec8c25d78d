package dev.faultline.flow;

import dev.faultline.engine.Engine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Transfers that contend for the same resources, and therefore have the same rate. They share one
 * countdown of bytes, like the virtual time of fair queueing, and each keeps only its offset from
 * it. A new rate thus changes neither the transfers nor the order in which they complete.
 */
final class TransferGroup extends Countdown {
  private static final Comparator<BulkTransferFlow> LONGEST_FIRST =
      (one, other) -> Double.compare(other.offset, one.offset);

  /** Lists a resource once for each time that a transfer uses it. */
  final SharedBandwidth[] resources;

  /** The last one completes first. */
  final List<BulkTransferFlow> transfers = new ArrayList<>(1);

  /** An upper bound on the rate, which each transfer reserves on all its resources. */
  double reservation;

  // The state that MaxMinAllocator keeps for each group.
  int weight;
  @Nullable SharedBandwidth bottleneck;
  boolean isAffected;

  /** The rate from the latest filling, which takes effect when the filling is not repeated. */
  double share;

  TransferGroup(Engine engine, SharedBandwidth[] resources) {
    super(engine, 0);
    this.resources = resources;
  }

  void add(BulkTransferFlow transfer) {
    if (transfers.isEmpty()) {
      setValue(transfer.offset); // A single transfer is rounded as if it were in no group.
    } else if (transfers.size() == 1) {
      transfers.getFirst().offset += value();
      setValue(0); // The bytes of a long transfer would round off those of a short one.
    }
    transfer.offset -= value();
    transfer.group = this;
    int found = Collections.binarySearch(transfers, transfer, LONGEST_FIRST);
    transfers.add(found < 0 ? -found - 1 : found, transfer);
  }

  void remove(BulkTransferFlow transfer) {
    transfers.remove(transfers.lastIndexOf(transfer));
    transfer.offset = remaining(transfer);
    transfer.group = null;
  }

  double remaining(BulkTransferFlow transfer) {
    return Math.max(0, value() + transfer.offset);
  }

  BulkTransferFlow firstToComplete() {
    return transfers.getLast();
  }
}
