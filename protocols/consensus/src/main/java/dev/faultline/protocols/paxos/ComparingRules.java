package dev.faultline.protocols.paxos;

import dev.faultline.simulation.FlawedVariants;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** The correct rules, instrumented to detect when a flawed variant would decide differently. */
public final class ComparingRules extends PaxosRules {
  private final FlawedVariants<PaxosRules> variants;

  /** Creates rules that compare their decisions with these variants. */
  public ComparingRules(FlawedVariants<PaxosRules> variants) {
    this.variants = variants.comparedBy(ComparingRules.class);
  }

  @Override
  protected Ballot ballot(long round, NodeId proposer, long life) {
    return variants.compare(
        "ballot",
        super.ballot(round, proposer, life),
        rules -> rules.ballot(round, proposer, life));
  }

  @Override
  protected AcceptorState recover(AcceptorState stored) {
    return variants.compare("recover", super.recover(stored), rules -> rules.recover(stored));
  }

  @Override
  protected String valueToIssue(Optional<Proposal> highestAccepted, String own) {
    return variants.compare(
        "valueToIssue",
        super.valueToIssue(highestAccepted, own),
        rules -> rules.valueToIssue(highestAccepted, own));
  }

  @Override
  protected Proposal countsFor(Proposal accepted) {
    return variants.compare(
        "countsFor", super.countsFor(accepted), rules -> rules.countsFor(accepted));
  }

  @Override
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return variants.compare(
        "backOff",
        super.backOff(range, refusals, drawn),
        rules -> rules.backOff(range, refusals, drawn));
  }
}
