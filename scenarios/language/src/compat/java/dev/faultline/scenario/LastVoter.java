package dev.faultline.scenario;

/**
 * @deprecated Use {@link LastVoterRemovalPrecheck}.
 */
@Deprecated
public final class LastVoter extends LastVoterRemovalPrecheck {
  private LastVoter() {}
}
