package dev.faultline.protocols.generals;

import dev.faultline.values.NodeId;
import java.util.List;

/** The messages of the protocol {@code generals}. */
public sealed interface GeneralsMessage {
  /** From a client to the commander: starts an agreement on this order. */
  record Propose(AgreementId id, AttackOrRetreat order) implements GeneralsMessage {}

  /** From a client to a lieutenant: the first round begins. */
  record Begin(AgreementId id) implements GeneralsMessage {}

  /**
   * The message v:0:j1:...:jk of the paper.
   *
   * @param path the commander, and then each lieutenant that relayed the order
   * @param signatures one for each general of the path; none in an oral message
   */
  record Relay(AgreementId id, AttackOrRetreat order, List<NodeId> path, List<Long> signatures)
      implements GeneralsMessage {
    public Relay {
      path = List.copyOf(path);
      signatures = List.copyOf(signatures);
    }

    /** Returns the round in which a loyal general sends this message, counted from 1. */
    public int round() {
      return path.size();
    }
  }

  /** From a general to the client: the order that it obeys. */
  record Reply(AgreementId id, AttackOrRetreat order) implements GeneralsMessage {}
}
