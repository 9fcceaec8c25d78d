package dev.faultline.servicelevel;

/**
 * The time in which a new system could not serve yet, such as its first election. Like the warm-up,
 * it is in no figure of the clients and no gate.
 *
 * @param until the first success, or earlier if faults delayed service
 * @param operations those that were scheduled in it and count for availability
 * @param lost those of them that did not succeed
 * @param isCutShort whether it ends before the first success
 * @param isOutage whether it took too long to be left out, so that its operations are measured
 */
public record StartUp(
    long until, long operations, long lost, boolean isCutShort, boolean isOutage) {}
