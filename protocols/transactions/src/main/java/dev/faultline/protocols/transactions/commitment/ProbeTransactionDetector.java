package dev.faultline.protocols.transactions.commitment;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.trace.Fact;
import java.util.HashSet;
import java.util.Set;

/**
 * Identifies the transactions that probe a system in the recovery phase, which are not part of the
 * scenario's workload. It goes by when the client started the request, because a server that was
 * down may begin one of the workload only in the recovery phase.
 */
public final class ProbeTransactionDetector {
  private final long durationNanos;

  /** Never iterated. */
  private final Set<RequestId> requests = new HashSet<>();

  /** Never iterated. */
  private final Set<Txid> transactions = new HashSet<>();

  /**
   * @param durationNanos when the recovery phase begins
   */
  public ProbeTransactionDetector(long durationNanos) {
    this.durationNanos = durationNanos;
  }

  public void on(Fact fact, long time) {
    if (time < durationNanos) {
      return;
    }
    if (fact instanceof RequestStarted(Session session, long number)) {
      requests.add(new RequestId(session, number));
    } else if (fact instanceof Attempted(Session session, long number, Txid id)
        && requests.contains(new RequestId(session, number))) {
      transactions.add(id);
    }
  }

  public boolean contains(Txid id) {
    return transactions.contains(id);
  }
}
