package dev.faultline.histories;

import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes Porcupine's store of strings, in which a key that was never written is empty. */
record KvDecoder(@Nullable Object initial) implements JepsenOperationDecoder {
  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "get" -> new KvOperation.Get(key(event));
      case "put" -> new KvOperation.Put(key(event), text(event.value()));
      case "append" -> new KvOperation.Append(key(event), text(event.value()));
      case "cas" -> {
        List<?> pair =
            ParsedValueHelpers.tuple(event.value(), 2, "[expected new] as the value of cas");
        yield new KvOperation.CompareAndSet(key(event), text(pair.get(0)), text(pair.get(1)));
      }
      default -> throw JepsenOperationDecoder.unknownFunction(event, "get", "put", "append", "cas");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (request instanceof KvOperation.Get) {
      return new Outcome.Ok<>(new KvResult.Found(Optional.of(text(event.value()))));
    }
    ParsedValueHelpers.require(
        !(request instanceof KvOperation.CompareAndSet
            && Boolean.FALSE.equals(event.fields().get("value"))),
        "expected the type 'fail' for a cas that did not match, got 'ok' with the value false");
    return new Outcome.Ok<>(
        request instanceof KvOperation.CompareAndSet
            ? new KvResult.Swapped(true)
            : new KvResult.Written());
  }

  @Override
  public boolean hasKeys() {
    return true;
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(new KvModel(Optional.of(text(initial))));
  }

  private static String key(Event event) {
    return ParsedValueHelpers.scalar(ParsedValueHelpers.field(event.fields(), "key"), "the key")
        .toString();
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : ParsedValueHelpers.scalar(value, "the value").toString();
  }
}
