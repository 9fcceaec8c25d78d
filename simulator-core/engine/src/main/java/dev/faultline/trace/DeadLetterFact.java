package dev.faultline.trace;

/**
 * The fact that a business transaction was set aside for an operator to repair (a dead letter).
 * Reporting it lets a limit on that outcome also count transactions whose clients had already timed
 * out.
 */
public interface DeadLetterFact extends Fact {}
