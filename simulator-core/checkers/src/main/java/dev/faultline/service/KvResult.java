package dev.faultline.service;

import java.util.Optional;
import org.apiguardian.api.API;

/** The results of a key-value store. */
@API(status = API.Status.STABLE)
public sealed interface KvResult {
  /** The result of a get: the value, or empty for an absent key. */
  record Found(Optional<String> value) implements KvResult {}

  /** The result of a put or an append. */
  record Written() implements KvResult {}

  /** The result of a compare-and-set: whether the value matched and was replaced. */
  record Swapped(boolean matched) implements KvResult {}
}
