package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.RequestFact;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * §4.5: every copy of a request is acknowledged. Syncs complete in order, so a server responds in
 * order, and a copy that it skipped shows at its next acknowledgement.
 */
final class DuplicateAckInvariant extends NamedInvariant {
  private final NodeIdMap<Deque<Sighting>> unacknowledged = new NodeIdMap<>();

  DuplicateAckInvariant() {
    super(
        CoapInvariants.GROUP,
        "every-copy-acknowledged",
        "A duplicate often means that the acknowledgement was lost. Unless the server repeats it, the client gives up on a request that succeeded.",
        List.of(ServerStarted.class, ReadingStored.class, DuplicateDetected.class, Emitted.class));
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(Acknowledgement.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    Deque<Sighting> copies = unacknowledged.computeIfAbsent(node, id -> new ArrayDeque<>());
    if (fact instanceof ServerStarted) {
      copies.clear();
    } else if (!(fact instanceof Emitted<?> emitted)) {
      copies.addLast(verdicts.sighting());
    } else if (emitted.content() instanceof Acknowledgement ack) {
      Sighting oldest = copies.pollFirst();
      while (oldest != null && !answers(ack, (RequestFact) oldest.fact())) {
        CoapInvariants.report(
            verdicts, ViolationMessage.of(", but did not acknowledge it"), oldest);
        oldest = copies.pollFirst();
      }
    }
  }

  private static boolean answers(Acknowledgement ack, RequestFact copy) {
    return ack.messageId() == copy.messageId() && ack.reading() == copy.reading();
  }
}
