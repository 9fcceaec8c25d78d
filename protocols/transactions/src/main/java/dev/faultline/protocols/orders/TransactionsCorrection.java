package dev.faultline.protocols.orders;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the transaction protocols. */
public enum TransactionsCorrection implements Correction {
  TIMEOUTS_ARE_REPORTED(
      Semantics.V2,
      "An order that is abandoned because a step timed out is reported as timed out, not as refused."),
  DEFAULT_MIX_HAS_ONLY_ORDERS(
      Semantics.V2, "The default mix of `orders` has no `resume` operations, instead of 2%."),
  RECOVERY_ALLOWS_FOR_SLOW_STEPS(
      Semantics.V2,
      "The recovery phase of a workflow allows for a step's own `within`, and for the retries of compensations that keep failing."),
  STEPS_FOLLOW_MACHINE_SPEED(
      Semantics.V8,
      "The `duration` of a step in a saga or transaction follows `slow` and `pause`, and ignores clock drift."),
  RUNNING_STEPS_ARE_NOT_RESENT(
      Semantics.V8,
      "A saga's orchestrator does not resend a step that is still running, except after its own crash (`attemptTimeout: 0s` resends it)."),
  TIMED_OUT_PIVOT_IS_NOT_RESENT(
      Semantics.V8, "A saga's orchestrator does not resend a pivot that has timed out."),
  REUSED_IDS_ARE_A_VIOLATION(
      Semantics.V8,
      "A coordinator or orchestrator that reuses ids after a `wipe` violates `unique-ids`."),
  ACKNOWLEDGED_ABORT_IS_A_VIOLATION(
      Semantics.V8,
      "In two-phase and three-phase commit, a success after a decision to abort each of its attempts violates `no-acknowledged-abort`.");

  private final Semantics since;
  private final String description;

  TransactionsCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
