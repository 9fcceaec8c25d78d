package dev.faultline.protocols.transactions;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.util.List;

/** An atomic transaction over several keys. */
public sealed interface TxnOperation {
  @About("Reads several keys atomically.")
  record Read(@Key @About("the keys, at least one") List<String> keys) implements TxnOperation {
    public Read {
      keys = requireSome("read", keys);
    }
  }

  @About("Atomically reads some keys and writes a value to others.")
  record Update(
      @Key @About("the keys to read; may be empty") List<String> read,
      @Key @About("the keys to write, at least one") List<String> write,
      @About("the value, any text") String value)
      implements TxnOperation {
    public Update {
      read = List.copyOf(read);
      write = requireSome("write", write);
    }
  }

  @About("Reads two keys and writes a value to the first, which allows write skew.")
  record Skew(
      @Key @About("the key to read and write") String key,
      @Key @About("the key that is only read") String other,
      @About("the value, any text") String value)
      implements TxnOperation {
    Update asUpdate() {
      return new Update(List.of(key, other), List.of(key), value);
    }
  }

  private static List<String> requireSome(String what, List<String> keys) {
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a transaction must have at least one key to " + what);
    }
    return List.copyOf(keys);
  }
}
