package dev.faultline.protocols.clocks;

import dev.faultline.trace.Fact;
import java.util.Locale;

/** What servers report. No fact says which send a receipt belongs to; the simulator knows that. */
public sealed interface ClockFact extends Fact {
  enum EventType {
    LOCAL,
    SEND,
    RECEIVE
  }

  /** The server had an event. */
  record Stamped(EventType type, Timestamps timestamps) implements ClockFact {
    @Override
    public String describe() {
      return "stamped a " + type.name().toLowerCase(Locale.ROOT) + " event: " + timestamps;
    }
  }

  /** The server ignored a message because of {@code maxOffset}. */
  record Rejected(long wallMicros) implements ClockFact {
    @Override
    public String describe() {
      return "rejected a message at wall time " + HybridTime.instant(wallMicros);
    }
  }

  /** The server started with this many of its events; a crash has rolled back any later ones. */
  record Recovered(int events) implements ClockFact {
    @Override
    public String describe() {
      return events == 0
          ? "started with an empty log"
          : "recovered its clocks as of its event " + events;
    }
  }
}
