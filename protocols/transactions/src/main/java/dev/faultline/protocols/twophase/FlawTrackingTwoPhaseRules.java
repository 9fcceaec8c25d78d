package dev.faultline.protocols.twophase;

import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.simulation.flaw.FlawedVariants;
import java.util.Collection;
import java.util.Set;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingTwoPhaseRules extends TwoPhaseRules {
  private final FlawedVariants<TwoPhaseRules> variants;

  public FlawTrackingTwoPhaseRules(FlawedVariants<TwoPhaseRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingTwoPhaseRules.class);
  }

  @Override
  protected boolean mayCommit(Collection<?> participants, Set<?> votes) {
    return variants.compare(
        "mayCommit",
        super.mayCommit(participants, votes),
        rules -> rules.mayCommit(participants, votes));
  }

  /**
   * Always reports that the flaw may change the run, because a crash could lose a decision that was
   * announced early.
   */
  @Override
  protected void whenDecided(StableLog<?> log, Runnable announce) {
    variants.differAt("whenDecided");
    super.whenDecided(log, announce);
  }

  /**
   * Always reports that the flaw may change the run, because a crash could lose a vote that was
   * sent early.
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

  @Override
  protected boolean mayOverwrite(Txid startTimestamp, Txid lastCommit) {
    return variants.compare(
        "mayOverwrite",
        super.mayOverwrite(startTimestamp, lastCommit),
        rules -> rules.mayOverwrite(startTimestamp, lastCommit));
  }

  @Override
  protected boolean snapshotWaitsFor(Txid reader, Txid writer) {
    return variants.compare(
        "snapshotWaitsFor",
        super.snapshotWaitsFor(reader, writer),
        rules -> rules.snapshotWaitsFor(reader, writer));
  }
}
