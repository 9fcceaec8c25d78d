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
   * The transactional outbox: a service's updates and their events are one record, so a crash keeps
   * both or neither (section 3.3.7).
   *
   * @param announce receives the changes once they are durable
   */
  protected <C> void write(
      StableLog<List<C>> log, List<C> updates, List<C> events, Consumer<List<C>> announce) {
    List<C> all = Stream.concat(updates.stream(), events.stream()).toList();
    log.append(all);
    log.sync(() -> announce.accept(all));
  }

  /**
   * The idempotent consumer: the broker delivers at least once, so a service ignores duplicates
   * (section 3.3.6).
   *
   * @param seen whether the service has consumed the event before
   */
  protected boolean actsOn(boolean seen) {
    return !seen;
  }
}
