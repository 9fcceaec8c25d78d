package dev.faultline.protocols.tcc;

import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.orders.OrdersResult;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The coordinator's durable state: decisions to confirm, until all services have confirmed, and the
 * reply cache. An order that is not recorded counts as cancelled (presumed abort).
 */
final class TccCoordinatorLog {
  private final DurableState<Change> wal;
  private final SortedSet<Txid> confirmed = new TreeSet<>();
  private final ReplyCache<OrdersResult> replies = new ReplyCache<>();
  private long incarnation;

  private sealed interface Change {
    record Started(long incarnation) implements Change {}

    /**
     * The decision to confirm an order, with the client's reply. With two records, a crash between
     * them would let a retry run the order twice.
     */
    record Decided(Txid id, RequestId request, OrdersResult result) implements Change {}

    /**
     * A decision to confirm an order, as stored in a snapshot. Snapshots store the replies
     * separately.
     */
    record Confirming(Txid id) implements Change {}

    record Answered(RequestId request, OrdersResult result) implements Change {}

    record Ended(Txid id) implements Change {}
  }

  TccCoordinatorLog(Disk disk, int compactEvery) {
    wal = new DurableState<>(disk, compactEvery, this::apply, this::snapshot);
  }

  /** Recovers the state and starts a new incarnation. */
  void recover() throws LostWriteException {
    wal.recover();
    wal.append(new Change.Started(incarnation + 1));
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Started(long started) -> incarnation = started;
      case Change.Decided(Txid id, RequestId request, OrdersResult result) -> {
        confirmed.add(id);
        replies.complete(request, result);
      }
      case Change.Confirming(Txid id) -> confirmed.add(id);
      case Change.Answered(RequestId request, OrdersResult result) ->
          replies.complete(request, result);
      case Change.Ended(Txid id) -> confirmed.remove(id);
    }
  }

  private List<Change> snapshot() {
    List<Change> changes = replies.snapshot(Change.Answered::new);
    changes.add(new Change.Started(incarnation));
    confirmed.forEach(id -> changes.add(new Change.Confirming(id)));
    return changes;
  }

  DurableState<?> wal() {
    return wal;
  }

  long incarnation() {
    return incarnation;
  }

  /** Returns the decided orders that some service may not have confirmed. */
  SortedSet<Txid> confirmed() {
    return Collections.unmodifiableSortedSet(confirmed);
  }

  ReplyCache<OrdersResult> replies() {
    return replies;
  }

  void confirm(Txid id, RequestId request, OrdersResult result) {
    wal.append(new Change.Decided(id, request, result));
  }

  /** Records a refusal. It is final: the client moves on, so a retry must never be executed. */
  void refuse(RequestId request, OrdersResult result) {
    wal.append(new Change.Answered(request, result));
  }

  /**
   * Records that all services have confirmed. The low-water mark passes the order only once this is
   * durable, because the coordinator would resend the confirms after a crash.
   */
  void end(Txid id) {
    wal.commit(new Change.Ended(id), () -> {});
  }
}
