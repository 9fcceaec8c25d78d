package dev.faultline.protocols.generals;

import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A lieutenant in SM(m) (§4). */
final class SignedMessagesLieutenant implements GeneralRole {
  private final NodeId self;
  private final Signatures signatures;

  /**
   * The paper's set V of properly signed orders, each with the shortest message that carried it.
   */
  private final Map<AttackOrRetreat, Relay> orders = new EnumMap<>(AttackOrRetreat.class);

  SignedMessagesLieutenant(NodeId self, Signatures signatures) {
    this.self = self;
    this.signatures = signatures;
  }

  /** Step 2 (i). Messages of two rounds can overtake each other; the earlier round counts. */
  @Override
  public boolean receive(Relay relay) {
    Relay known = orders.get(relay.order());
    if ((known == null || relay.round() < known.round()) && signatures.verify(relay)) {
      orders.put(relay.order(), relay);
      return true;
    }
    return false;
  }

  /** Step 2 (ii): signs and relays the orders that were new in the previous round. */
  @Override
  public List<Relay> messages(int round) {
    List<Relay> relays = new ArrayList<>();
    for (Relay relay : orders.values()) {
      if (relay.round() == round - 1) {
        relays.add(signatures.sign(relay, self));
      }
    }
    return relays;
  }

  /** Step 3: choice(V) is the only order in V, or else retreat. */
  @Override
  public AttackOrRetreat decide() {
    return orders.size() == 1 && orders.containsKey(AttackOrRetreat.ATTACK)
        ? AttackOrRetreat.ATTACK
        : AttackOrRetreat.RETREAT;
  }
}
