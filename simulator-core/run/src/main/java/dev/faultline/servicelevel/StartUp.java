package dev.faultline.servicelevel;

/**
 * The time in which a new system could not serve yet, such as its first election. Like the warm-up,
 * it is in no figure of the clients and no gate.
 *
 * @param until the first success; if faults delayed that, the first success of the run without them
 * @param operations those that were scheduled in it and count for availability
 * @param lost those of them that did not succeed
 * @param isProlonged whether faults delayed the first success
 */
public record StartUp(long until, long operations, long lost, boolean isProlonged) {}
