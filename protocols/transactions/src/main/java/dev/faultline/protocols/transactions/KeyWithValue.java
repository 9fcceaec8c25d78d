package dev.faultline.protocols.transactions;

import java.util.Optional;

/**
 * A key with its value, as a transaction read or will write it.
 *
 * @param value empty if the key is absent
 */
public record KeyWithValue(String key, Optional<String> value) {}
