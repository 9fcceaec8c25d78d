package dev.faultline.protocols.coordination;

/** A watch notification for the change at a revision, numbered from 1 within its session. */
public record WatchNotification(long number, Watch watch, long revision) {}
