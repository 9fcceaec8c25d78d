package dev.faultline.protocols.replicated;

import org.apiguardian.api.API;

/** How a leader makes sure, before it answers a read, that no other has taken over. */
@API(status = API.Status.STABLE)
public enum ReadMode {
  /** It hears from a quorum first (Ongaro's dissertation, section 6.4). */
  INDEX,
  /**
   * It counts on the quorum that answered lately to elect nobody else yet (section 6.4.1). That is
   * right as long as clocks run at nearly the same rate.
   */
  LEASE
}
