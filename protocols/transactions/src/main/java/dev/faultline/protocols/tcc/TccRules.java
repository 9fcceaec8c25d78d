package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.StepRules;

/**
 * The rules of a try-confirm-cancel participant; a flawed variant overrides the one that it breaks.
 * Two are inherited: a cancel without a try releases nothing ("empty rollback" in Apache Seata),
 * and a try after its cancel reserves nothing ("hanging").
 */
public class TccRules extends StepRules {
  /**
   * Returns whether a service asks the coordinator before it releases an expired reservation. It
   * must: a partition may have delayed its confirm while other services have confirmed. Atomikos's
   * "TCC for REST" lets services cancel unilaterally, and accepts that risk.
   */
  protected boolean asksWhenExpired() {
    return true;
  }
}
