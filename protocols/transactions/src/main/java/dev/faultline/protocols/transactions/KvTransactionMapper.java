package dev.faultline.protocols.transactions;

import dev.faultline.protocols.transactions.TxnOperation.Read;
import dev.faultline.protocols.transactions.TxnOperation.Skew;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates {@code txn} operations to items. They are never refused. */
public final class KvTransactionMapper implements TransactionMapper<TxnOperation, Found> {
  @Override
  public List<Item> items(TxnOperation operation) {
    List<Item> items = new ArrayList<>();
    for (String key : reads(operation)) {
      items.add(new Item.Read(key));
    }
    update(operation)
        .ifPresent(update ->
            update.write().forEach(key -> items.add(new Item.Write(key, update.value()))));
    return List.copyOf(items);
  }

  static List<String> reads(TxnOperation operation) {
    return switch (operation) {
      case Read(List<String> keys) -> keys;
      case Update update -> update.read();
      case Skew skew -> skew.asUpdate().read();
    };
  }

  /** Returns the operation as an update; empty if it only reads. */
  static Optional<Update> update(TxnOperation operation) {
    return switch (operation) {
      case Read read -> Optional.empty();
      case Update update -> Optional.of(update);
      case Skew skew -> Optional.of(skew.asUpdate());
    };
  }

  @Override
  public Found result(TxnOperation operation, Optional<List<Seen>> seen) {
    List<Seen> all = seen.orElseThrow();
    return new Found(reads(operation).stream().map(key -> TransactionMapper.at(key, all)).toList());
  }
}
