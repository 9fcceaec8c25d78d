package dev.faultline.protocols.kit;

import dev.faultline.trace.Fact;

/**
 * The fact that a server's disk lost a synced record. The server takes no further part.
 *
 * @param position of the record in the write-ahead log
 */
public record FoundDamage(long position) implements Fact {}
