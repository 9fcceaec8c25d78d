package dev.faultline.protocols.paxos.system;

/**
 * @deprecated Use {@link PaxosCoverageGoals}.
 */
@Deprecated
public final class PaxosSigns extends PaxosCoverageGoals {
  private PaxosSigns() {}
}
