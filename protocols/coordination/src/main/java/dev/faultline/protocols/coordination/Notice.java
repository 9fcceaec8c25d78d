package dev.faultline.protocols.coordination;

/**
 * A watch notification: one of a session's watches has fired.
 *
 * @param number the sequence number within the session, from 1
 * @param revision the revision of the change
 */
public record Notice(long number, Watch watch, long revision) {}
