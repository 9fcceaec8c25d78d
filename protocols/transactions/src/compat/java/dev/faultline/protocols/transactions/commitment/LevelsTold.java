package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;

/**
 * @deprecated Use {@link ParticipantGauges}.
 */
@Deprecated
public final class LevelsTold extends ParticipantGauges {
  public LevelsTold(Context<?> context) {
    super(context);
  }
}
