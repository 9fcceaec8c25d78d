package dev.faultline.trace;

/**
 * A business transaction was set aside for an operator. A limit on that outcome then also sees the
 * transactions whose clients had timed out.
 */
public interface Escalation extends Fact {}
