package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.StepRules;
import dev.faultline.protocols.durable.StableLog;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The rules of choreographed sagas, one method each, with their sections in Richardson 2018. A
 * flawed variant overrides the one rule that it breaks.
 */
public class ChoreographyRules extends StepRules {
  /**
   * What a service does and the events that tell it are one record, so that a crash leaves both or
   * neither (section 3.3.7).
   *
   * @param makeKnown gets what is safe
   */
  protected <C> void write(
      StableLog<List<C>> log, List<C> deeds, List<C> events, Consumer<List<C>> makeKnown) {
    List<C> all = Stream.concat(deeds.stream(), events.stream()).toList();
    log.append(all);
    log.sync(() -> makeKnown.accept(all));
  }

  /**
   * A broker that does not know whether an event has arrived delivers it again. Whoever has seen it
   * leaves it at that (section 3.3.6).
   *
   * @param seen has the service seen it?
   */
  protected boolean actsOn(boolean seen) {
    return !seen;
  }
}
