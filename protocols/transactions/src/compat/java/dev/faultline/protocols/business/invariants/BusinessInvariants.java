package dev.faultline.protocols.business.invariants;

/**
 * @deprecated Use {@link WorkflowInvariants}.
 */
@Deprecated
public final class BusinessInvariants extends WorkflowInvariants {
  private BusinessInvariants() {}
}
