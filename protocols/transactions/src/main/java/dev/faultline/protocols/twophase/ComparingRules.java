package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.simulation.FlawedVariants;
import java.util.Collection;
import java.util.Set;

/** The correct rules, which also compare each decision with that of every flawed variant. */
public final class ComparingRules extends TwoPhaseRules {
  private final FlawedVariants<TwoPhaseRules> variants;

  public ComparingRules(FlawedVariants<TwoPhaseRules> variants) {
    this.variants = variants.comparedBy(ComparingRules.class);
  }

  @Override
  protected boolean mayCommit(Collection<?> participants, Set<?> votes) {
    return variants.compare(
        "mayCommit",
        super.mayCommit(participants, votes),
        rules -> rules.mayCommit(participants, votes));
  }

  /**
   * Applies the correct rule, and always records that its flawed variant would behave differently:
   * some crashes lose a decision that is announced before it is durable.
   */
  @Override
  protected void whenDecided(StableLog<?> log, Runnable announce) {
    variants.differAt("whenDecided");
    super.whenDecided(log, announce);
  }

  /**
   * Applies the correct rule, and always records that its flawed variant would behave differently:
   * some crashes lose a vote that is sent before it is durable.
   */
  @Override
  protected void whenPrepared(StableLog<?> log, Runnable vote) {
    variants.differAt("whenPrepared");
    super.whenPrepared(log, vote);
  }

  @Override
  protected boolean mayTakePart(Txid id, Txid oldest, Set<Txid> over) {
    return variants.compare(
        "mayTakePart",
        super.mayTakePart(id, oldest, over),
        rules -> rules.mayTakePart(id, oldest, over));
  }

  @Override
  protected Doubt whenInDoubt() {
    return variants.compare("whenInDoubt", super.whenInDoubt(), TwoPhaseRules::whenInDoubt);
  }

  @Override
  protected boolean outcomeOfUnknown() {
    return variants.compare(
        "outcomeOfUnknown", super.outcomeOfUnknown(), TwoPhaseRules::outcomeOfUnknown);
  }
}
