package dev.faultline.protocols.generals;

import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The signatures of §4, A4. A signature is a hash of its signer and of all that it signs. It is
 * unforgeable by construction, not by cryptography: generals sign only in their own name, and
 * forgeries only in the names of traitors.
 */
public record Signatures(ByzantineAgreementRules rules) {
  /** Returns the message with one more general in its path, and that general's signature. */
  public Relay sign(Relay relay, NodeId signer) {
    return append(relay, signer, signature(relay, relay.path().size(), signer));
  }

  /** Returns the message with one more general in its path, and a signature that may be invalid. */
  public static Relay append(Relay relay, NodeId signer, long signature) {
    List<Long> signatures = new ArrayList<>(relay.signatures());
    signatures.add(signature);
    return new Relay(
        relay.id(), relay.order(), MessageRelayPaths.extended(relay.path(), signer), signatures);
  }

  public boolean verify(Relay relay) {
    if (relay.signatures().size() != relay.path().size()) {
      return false;
    }
    for (int i = 0; i < relay.path().size(); i++) {
      if (relay.signatures().get(i) != signature(relay, i, relay.path().get(i))) {
        return false;
      }
    }
    return true;
  }

  private long signature(Relay relay, int position, NodeId signer) {
    long content =
        position == 0
            ? Hash.combine(
                rules.sequenceNumber(relay.id()), relay.order() == AttackOrRetreat.ATTACK ? 1 : 2)
            : relay.signatures().get(position - 1);
    return Hash.combine(content, signer.key());
  }
}
