package dev.faultline.protocols.replicated;

/** How a leader makes sure, before it answers a read, that no other has taken over. */
public enum ReadMode {
  /** It hears from a quorum first (Ongaro's dissertation, section 6.4). */
  INDEX,
  /**
   * It counts on the quorum that answered lately to elect nobody else yet (section 6.4.1). That is
   * right as long as clocks run at nearly the same rate.
   */
  LEASE
}
