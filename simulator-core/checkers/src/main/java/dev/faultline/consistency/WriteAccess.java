package dev.faultline.consistency;

/**
 * A write, an append or an addition to a set.
 *
 * @param id updates are numbered by key, then by session, then in session order
 */
record WriteAccess(int id, HistoryEvent event, KeyHistory key, Access access) {}
