package dev.faultline.protocols.leaderless.system;

import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Append;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Delete;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Get;
import dev.faultline.protocols.leaderless.service.QuorumKvOperation.Put;
import dev.faultline.service.KvResult.Found;
import dev.faultline.values.DataSize;
import java.util.Optional;

/** Caches the merged value of a key. A read with its own consistency level bypasses the cache. */
record KeyValueCacheAdapter(DataSize valueSize) implements BackingStoreAdapter {
  private static final Found ABSENT = new Found(Optional.empty());

  @Override
  public Optional<String> keyRead(Object operation) {
    return operation instanceof Get get && get.consistency().isEmpty()
        ? Optional.of(get.key())
        : Optional.empty();
  }

  @Override
  public Optional<String> keyWritten(Object operation) {
    return operation instanceof Get
        ? Optional.empty()
        : Optional.of(((QuorumKvOperation) operation).key());
  }

  @Override
  public Object initialResult(String key) {
    return ABSENT;
  }

  @Override
  public boolean tookEffect(Object result) {
    return true;
  }

  @Override
  public Optional<Object> resultAfter(Object write) {
    if (write instanceof Put put) {
      return Optional.of(new Found(Optional.of(put.value())));
    }
    return write instanceof Delete ? Optional.of(ABSENT) : Optional.empty();
  }

  @Override
  public boolean reflects(Object result, Object write) {
    return write instanceof Append append
        ? ((Found) result).value().filter(text -> text.endsWith(append.value())).isPresent()
        : resultAfter(write).equals(Optional.of(result));
  }

  @Override
  public long bytes(Object result) {
    return result.equals(ABSENT) ? 0 : valueSize.bytes();
  }
}
