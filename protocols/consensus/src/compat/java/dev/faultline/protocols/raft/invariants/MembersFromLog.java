package dev.faultline.protocols.raft.invariants;

/**
 * @deprecated Use {@link LatestConfigurationInvariant}.
 */
@Deprecated
public final class MembersFromLog extends LatestConfigurationInvariant {
  public MembersFromLog() {
    super();
  }
}
