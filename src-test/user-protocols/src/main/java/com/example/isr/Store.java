package com.example.isr;

import com.example.isr.Msg.Done;
import com.example.isr.Msg.Entry;
import com.example.isr.Msg.Image;
import com.example.isr.Msg.Pair;
import com.example.isr.Msg.Request;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A replica's state after all prepared entries, committed or not. */
final class Store {
  final Map<String, String> data = new TreeMap<>();
  final ReplyCache<KvResult> replies = new ReplyCache<>();
  long term;
  long seq;

  /** Returns the entry that the request would be, without applying it. */
  Entry evaluate(Request request) {
    var old = Optional.ofNullable(data.get(request.op().key()));
    Optional<String> value =
        switch (request.op()) {
          case KvOperation.Get get -> Optional.empty();
          case KvOperation.Put put -> Optional.of(put.value());
          case KvOperation.Append append -> Optional.of(old.orElse("") + append.value());
          case KvOperation.CompareAndSet cas ->
              old.filter(cas.expected()::equals).map(v -> cas.value());
        };
    KvResult result =
        switch (request.op()) {
          case KvOperation.Get get -> new KvResult.Found(old);
          case KvOperation.CompareAndSet cas -> new KvResult.Swapped(value.isPresent());
          default -> new KvResult.Written();
        };
    var write = value.map(v -> new Pair(request.op().key(), v));
    return new Entry(seq + 1, new Done(request.id(), result), write);
  }

  void apply(Entry entry, boolean keepReply) {
    seq = entry.seq();
    entry.write().ifPresent(pair -> data.put(pair.key(), pair.value()));
    if (keepReply) {
      replies.complete(entry.done().id(), entry.done().result());
    }
  }

  void install(Image image) {
    term = image.term();
    seq = image.seq();
    data.clear();
    replies.clear();
    image.data().forEach(pair -> data.put(pair.key(), pair.value()));
    image.replies().forEach(done -> replies.complete(done.id(), done.result()));
  }

  Image image(long asOfTerm) {
    var pairs = data.entrySet().stream().map(e -> new Pair(e.getKey(), e.getValue())).toList();
    return new Image(asOfTerm, seq, pairs, List.copyOf(replies.snapshot(Done::new)));
  }
}
