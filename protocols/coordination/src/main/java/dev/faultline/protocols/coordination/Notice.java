package dev.faultline.protocols.coordination;

/**
 * Tells a session that one of its watches has fired.
 *
 * @param number counts the notices of the session, from 1
 * @param revision of the change
 */
public record Notice(long number, Watch watch, long revision) {}
