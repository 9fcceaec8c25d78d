package dev.faultline.protocols.transactions;

import dev.faultline.protocols.transactions.TxnOperation.Read;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates {@code txn} operations to items. They are never refused. */
public final class TxnTranslation implements Translation<TxnOperation, Found> {
  @Override
  public List<Item> items(TxnOperation operation) {
    List<Item> items = new ArrayList<>();
    for (String key : reads(operation)) {
      items.add(new Item.Read(key));
    }
    if (operation instanceof Update update) {
      for (String key : update.write()) {
        items.add(new Item.Write(key, update.value()));
      }
    }
    return List.copyOf(items);
  }

  static List<String> reads(TxnOperation operation) {
    return switch (operation) {
      case Read(List<String> keys) -> keys;
      case Update update -> update.read();
    };
  }

  @Override
  public Found result(TxnOperation operation, Optional<List<Seen>> seen) {
    List<Seen> all = seen.orElseThrow();
    return new Found(reads(operation).stream().map(key -> Translation.at(key, all)).toList());
  }
}
