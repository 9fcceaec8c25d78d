package dev.faultline.protocols.generals;

import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;

/** The rules that decide which messages a lieutenant accepts. A flaw overrides one. */
public class ByzantineAgreementRules {
  /** §3, A2: the receiver knows the sender, who can relay only in its own name. */
  protected boolean isFromLastOfPath(Relay relay, NodeId sender) {
    return relay.path().getLast().equals(sender);
  }

  /** §6, A3: a message that has not arrived by the end of its round counts as not sent. */
  protected boolean isOnTime(Relay relay, int currentRound) {
    return relay.round() >= currentRound;
  }

  /** §6, A4: a signature covers a sequence number, so that it is valid in one agreement only. */
  protected long sequenceNumber(AgreementId id) {
    return Hash.combine(Hash.combine(id.client().key(), id.epoch()), id.number());
  }
}
