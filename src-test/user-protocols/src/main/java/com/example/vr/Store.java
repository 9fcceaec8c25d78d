package com.example.vr;

import com.example.vr.Message.Reply;
import com.example.vr.Message.Request;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The replicated state machine: the values, and the last reply to each client. */
final class Store {
  private final Map<String, String> values = new TreeMap<>();
  private final Map<Session, Reply> clientTable = new LinkedHashMap<>();

  Reply execute(Request request) {
    Reply reply = new Reply(request.id(), apply(request.operation()));
    clientTable.put(request.id().session(), reply);
    return reply;
  }

  /** Returns the reply to this request or to a later one of the same client, if there is one. */
  Optional<Reply> replySince(RequestId id) {
    return Optional.ofNullable(clientTable.get(id.session()))
        .filter(last -> last.id().number() >= id.number());
  }

  private KvResult apply(KvOperation operation) {
    return switch (operation) {
      case KvOperation.Get(String key) -> new KvResult.Found(Optional.ofNullable(values.get(key)));
      case KvOperation.Put(String key, String value) -> {
        values.put(key, value);
        yield new KvResult.Written();
      }
      case KvOperation.Append(String key, String value) -> {
        values.merge(key, value, String::concat);
        yield new KvResult.Written();
      }
      case KvOperation.CompareAndSet(String key, String expected, String value) ->
          new KvResult.Swapped(values.replace(key, expected, value));
    };
  }
}
