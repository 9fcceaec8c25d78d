package dev.faultline.histories;

import dev.faultline.histories.model.MutexModel;
import dev.faultline.histories.model.MutexOperation;
import dev.faultline.history.Outcome;

/** Decodes acquire and release of a lock that is initially free. */
record MutexDecoder() implements JepsenOperationDecoder {
  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "acquire" -> new MutexOperation.Acquire();
      case "release" -> new MutexOperation.Release();
      default -> throw JepsenOperationDecoder.unknownFunction(event, "acquire", "release");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    return DONE;
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(new MutexModel(false));
  }
}
