package dev.faultline.protocols.cache;

import java.util.List;
import java.util.Optional;

/** What the cache has to know about the operations and results of a store. */
public interface BackingStoreAdapter {
  /** Returns the key of a read that the cache may answer; empty for any other operation. */
  Optional<String> keyRead(Object operation);

  /** Returns the key that an operation may change; empty if it only reads. */
  Optional<String> keyWritten(Object operation);

  /** Returns the cache keys that belong to one of a workload's keys. */
  default List<String> keysOf(String workloadKey) {
    return List.of(workloadKey);
  }

  /** Returns what a read of a key returns before the first write. */
  Object initialResult(String key);

  /** Returns whether a write with this result took effect; a compare-and-set may not have. */
  boolean tookEffect(Object result);

  /** Returns what a read returns after a write took effect, if the write alone determines that. */
  Optional<Object> resultAfter(Object write);

  /** Returns whether the result of a read shows this write as the latest. */
  boolean reflects(Object result, Object write);

  /** Returns the size of a read's result on the wire. */
  long bytes(Object result);
}
