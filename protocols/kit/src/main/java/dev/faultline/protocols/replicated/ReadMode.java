package dev.faultline.protocols.replicated;

/** How a leader confirms its leadership before it serves a read. */
public enum ReadMode {
  /** Read index: a quorum confirms the leadership first (Ongaro's dissertation, section 6.4). */
  INDEX,
  /**
   * Lease read: the leader relies on a quorum that recently responded not to elect another yet
   * (section 6.4.1). This is safe only if clock drift is bounded.
   */
  LEASE
}
