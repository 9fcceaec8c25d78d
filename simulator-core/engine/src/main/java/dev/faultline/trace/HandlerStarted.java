package dev.faultline.trace;

/**
 * A handler of a node has started. The simulator reports it before the handler's own facts, so that
 * checkers can derive causality without trusting the contents of messages. Only runs of a
 * deployment that asks for it in its {@code RunRequirements} have it.
 *
 * @param event the number of this event
 * @param cause the number of the event that sent the message, issued the sync or started the timer;
 *     0 if the scenario caused it
 */
public record HandlerStarted(EventKind kind, long event, long cause) implements SilentFact {}
