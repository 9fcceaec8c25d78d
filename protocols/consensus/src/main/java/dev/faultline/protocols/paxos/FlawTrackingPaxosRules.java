package dev.faultline.protocols.paxos;

import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Function;

/** The correct Paxos rules, instrumented to report each flaw that would change a decision. */
public final class FlawTrackingPaxosRules extends PaxosRules {
  private final PaxosRules correct = new PaxosRules();
  private final FlawedVariants<PaxosRules> variants;

  public FlawTrackingPaxosRules(FlawedVariants<PaxosRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingPaxosRules.class);
  }

  /** Compares a rule that calls no other compared rule; one that does must be called on super. */
  private <T> T compare(String name, Function<PaxosRules, T> rule) {
    return variants.compare(name, rule.apply(correct), rule);
  }

  @Override
  protected Ballot ballot(long round, NodeId proposer, long incarnation) {
    return compare("ballot", rules -> rules.ballot(round, proposer, incarnation));
  }

  @Override
  protected AcceptorState recover(AcceptorState stored) {
    return compare("recover", rules -> rules.recover(stored));
  }

  @Override
  protected String valueToIssue(Optional<Proposal> highestAccepted, String own) {
    return compare("valueToIssue", rules -> rules.valueToIssue(highestAccepted, own));
  }

  @Override
  protected Proposal countsFor(Proposal accepted) {
    return compare("countsFor", rules -> rules.countsFor(accepted));
  }

  @Override
  protected long backOff(DurationRange range, int refusals, long drawn) {
    return compare("backOff", rules -> rules.backOff(range, refusals, drawn));
  }
}
