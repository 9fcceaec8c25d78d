package dev.faultline.service;

/**
 * A {@link Service} whose operations take much longer than a request. A time without a success says
 * nothing about its health, so its runs have no outages and no recovery times.
 */
public interface LongRunningService extends DefaultTimeout {}
