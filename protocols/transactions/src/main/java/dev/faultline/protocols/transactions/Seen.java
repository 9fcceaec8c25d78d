package dev.faultline.protocols.transactions;

import java.util.Optional;

/**
 * What a transaction found under a key before it changed anything there.
 *
 * @param value empty when there was none
 */
public record Seen(String key, Optional<String> value) {}
