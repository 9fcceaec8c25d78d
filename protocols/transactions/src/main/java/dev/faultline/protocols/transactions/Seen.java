package dev.faultline.protocols.transactions;

import java.util.Optional;

/**
 * A key with its value, as a transaction read or will write it.
 *
 * @param value empty if the key is absent
 */
// This name stays, because facts or replicated state contain the record, so fingerprints can hash
// it.
public record Seen(String key, Optional<String> value) {}
