package dev.faultline.protocols.transactions;

import dev.faultline.service.Key;
import dev.faultline.values.About;
import java.util.List;

/** A transaction over several lists, which are empty at first. */
public sealed interface ListAppendOperation {
  /** Returns the keys whose lists it reads, before it appends. */
  List<String> read();

  @About("Reads several lists in one transaction.")
  record Read(@Key @About("the keys, at least one") List<String> keys)
      implements ListAppendOperation {
    public Read {
      keys = List.copyOf(keys);
      if (keys.isEmpty()) {
        throw new IllegalArgumentException("a transaction must have at least one key to read");
      }
    }

    @Override
    public List<String> read() {
      return keys;
    }
  }

  @About("Reads some lists, and then appends a value to some, in one transaction.")
  record Append(
      @Key @About("the keys to read; may be empty") List<String> read,
      @Key @About("the keys to append to, at least one and each once") List<String> to,
      @About("the value, any text that is new to these lists") String value)
      implements ListAppendOperation {
    public Append {
      read = List.copyOf(read);
      to = List.copyOf(to);
      if (to.isEmpty() || to.stream().distinct().count() < to.size()) {
        throw new IllegalArgumentException(
            "a transaction must append to at least one key, and to each once, got " + to);
      }
    }
  }
}
