package dev.faultline.protocols.generals;

import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A lieutenant in OM(m) (§3). Each recursive call of the algorithm is identified by its path. */
final class OralMessagesLieutenant implements GeneralRole {
  private final AgreementId id;
  private final NodeId self;
  private final List<NodeId> generals;
  private final int rounds;

  /** The first order received for each path; never iterated. */
  private final Map<List<NodeId>, AttackOrRetreat> received = new HashMap<>();

  OralMessagesLieutenant(AgreementId id, NodeId self, List<NodeId> generals, int rounds) {
    this.id = id;
    this.self = self;
    this.generals = generals;
    this.rounds = rounds;
  }

  @Override
  public boolean receive(Relay relay) {
    return received.putIfAbsent(relay.path(), relay.order()) == null;
  }

  @Override
  public List<Relay> messages(int round) {
    List<Relay> relays = new ArrayList<>();
    if (round > 1) {
      relayAll(List.of(generals.getFirst()), round - 1, relays);
    }
    return relays;
  }

  /** Step 2: acts as the commander of OM(m - 1) for each path of this length with this prefix. */
  private void relayAll(List<NodeId> path, int length, List<Relay> relays) {
    if (path.size() == length) {
      relays.add(new Relay(id, value(path), MessageRelayPaths.extended(path, self), List.of()));
      return;
    }
    for (NodeId other : generals) {
      if (isOtherLieutenant(other, path)) {
        relayAll(MessageRelayPaths.extended(path, other), length, relays);
      }
    }
  }

  @Override
  public AttackOrRetreat decide() {
    return majority(List.of(generals.getFirst()));
  }

  /** Step 3: the majority of the value received and of those that the other lieutenants relayed. */
  private AttackOrRetreat majority(List<NodeId> path) {
    if (path.size() == rounds) {
      return value(path);
    }
    int attacks = value(path) == AttackOrRetreat.ATTACK ? 1 : 0;
    for (NodeId other : generals) {
      if (isOtherLieutenant(other, path)
          && majority(MessageRelayPaths.extended(path, other)) == AttackOrRetreat.ATTACK) {
        attacks++;
      }
    }
    return 2 * attacks > generals.size() - path.size()
        ? AttackOrRetreat.ATTACK
        : AttackOrRetreat.RETREAT;
  }

  private AttackOrRetreat value(List<NodeId> path) {
    return received.getOrDefault(path, AttackOrRetreat.RETREAT);
  }

  private boolean isOtherLieutenant(NodeId general, List<NodeId> path) {
    return !general.equals(self) && !path.contains(general);
  }
}
