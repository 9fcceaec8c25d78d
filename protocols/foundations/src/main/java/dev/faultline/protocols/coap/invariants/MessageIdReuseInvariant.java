package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.List;

/** §4.4: an incarnation of a client uses an ID with one server once within EXCHANGE_LIFETIME. */
final class MessageIdReuseInvariant extends NamedInvariant {
  private final long lifetimeNanos;
  private final int bits;

  /** The IDs in use, by client and server. */
  private final NodeIdMap<NodeIdMap<RecentFactIndex>> clients = new NodeIdMap<>();

  MessageIdReuseInvariant(CoapConfig config) {
    super(
        CoapInvariants.GROUP,
        "message-id-reuse",
        "A server recognises duplicates by their message ID. It does not process a new request whose ID is still in its cache.",
        List.of(Transmitted.class, Crashed.class));
    this.lifetimeNanos = config.exchangeLifetime().toNanos();
    this.bits = config.messageIdBits();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!(fact instanceof Transmitted sent)) {
      clients.remove(node);
    } else if (sent.messageId() >>> bits != 0) {
      CoapInvariants.report(
          verdicts,
          ViolationMessage.of(", but the ID is wider than messageIdBits"),
          verdicts.sighting());
    } else if (sent.retransmission() == 0) {
      Sighting earlier =
          clients
              .computeIfAbsent(node, id -> new NodeIdMap<>())
              .computeIfAbsent(sent.server(), id -> new RecentFactIndex(lifetimeNanos))
              .putIfAbsent(sent.messageId(), verdicts.sighting(), sent.nanoTime());
      if (earlier != null) {
        CoapInvariants.report(
            verdicts,
            ViolationMessage.of(", reusing the ID within EXCHANGE_LIFETIME"),
            earlier,
            verdicts.sighting());
      }
    }
  }
}
