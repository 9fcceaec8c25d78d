package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.StepRules;

/**
 * What a service keeps to that takes part in try-confirm-cancel. Two rules it shares with all long
 * transactions: a cancel for a try that never came gives nothing back, and a try that comes after
 * its cancel reserves nothing (Seata calls them empty rollback and hanging). A flawed variant
 * overrides the one rule that it breaks.
 */
public class TccRules extends StepRules {
  /**
   * A reservation that has expired is given back when the coordinator says that nobody will confirm
   * it, and not before: a confirm may be on its way from a network that was cut, and the other
   * services may have theirs. Atomikos's "TCC for REST" has services cancel on their own, and
   * leaves them with that risk.
   */
  protected boolean asksWhenExpired() {
    return true;
  }
}
