package dev.faultline.protocols.durable;

import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;

/**
 * The invariant that nothing is acknowledged before it is durable: a node sends an acknowledgement
 * only in the callback of a sync, or while it has no unsynced writes. Actual data loss needs a
 * crash during one sync, but this invariant detects the bug without any fault.
 */
public final class SyncBeforeAckInvariant extends RootCauseInvariant {
  private final List<Class<?>> acknowledgements;
  private final Premature premature;

  /**
   * Selects the acknowledgements to check, when only some instances of a message or fact class are
   * acknowledgements.
   */
  @FunctionalInterface
  public interface Premature {
    /**
     * Returns whether the output depends on an unsynced write. Called for each output, in order.
     */
    boolean test(NodeId node, Emitted<?> emitted);
  }

  /**
   * @param acknowledgements the message and fact classes that require all earlier writes to be
   *     durable
   */
  public SyncBeforeAckInvariant(String protocol, List<Class<?>> acknowledgements) {
    this(protocol, acknowledgements, (node, emitted) -> true);
  }

  /**
   * Creates an invariant that checks only the messages and facts that {@code premature} selects.
   */
  public SyncBeforeAckInvariant(
      String protocol, List<Class<?>> acknowledgements, Premature premature) {
    super(
        protocol + "/durable-first",
        "Others act on an acknowledgement. If it leaves before the sync, a crash can lose what they rely on.",
        List.of(Emitted.class));
    this.acknowledgements = List.copyOf(acknowledgements);
    this.premature = premature;
  }

  @Override
  public List<Class<?>> watches() {
    return acknowledgements;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Emitted<?> emitted = (Emitted<?>) fact;
    if (isAcknowledgement(emitted)
        && premature.test(node, emitted)
        && !emitted.unsynced().isEmpty()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s %s before its writes were synced",
          node,
          emitted.action());
    }
  }

  private boolean isAcknowledgement(Emitted<?> emitted) {
    for (Class<?> type : acknowledgements) {
      if (type.isInstance(emitted.content())) {
        return true;
      }
    }
    return false;
  }
}
