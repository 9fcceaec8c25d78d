package dev.faultline.histories;

import dev.faultline.histories.model.Elements;
import dev.faultline.histories.model.SetModel;
import dev.faultline.histories.model.SetOperation;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import dev.faultline.history.Outcome;
import java.util.Set;

/** Decodes add and read of a set that is initially empty. Maelstrom's broadcast is an add. */
record SetDecoder() implements JepsenOperationDecoder {
  @Override
  public Record request(Event event) {
    return switch (event.function()) {
      case "add", "broadcast" ->
          new SetOperation.Add(ParsedValueHelpers.present(event.value(), "an element"));
      case "read" -> new SetOperation.Read();
      default -> throw JepsenOperationDecoder.unknownFunction(event, "add", "read");
    };
  }

  @Override
  public Outcome<?> ok(Record request, Event event) {
    if (request instanceof SetOperation.Read) {
      return new Outcome.Ok<>(new Elements(ParsedValueHelpers.elements(event.value())));
    }
    requireSameArgument(request, event);
    return DONE;
  }

  @Override
  public HistorySpecification specification() {
    return HistorySpecification.of(new SetModel(Set.of()));
  }
}
