package dev.faultline.network;

/**
 * A handshake of a protocol that puts the messages of each connection in order itself. The new
 * connection does not wait for messages that a fault delays on an old one.
 */
public interface ParallelHandshake extends Handshake {}
