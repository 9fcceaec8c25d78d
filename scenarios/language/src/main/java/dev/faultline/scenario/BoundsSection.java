package dev.faultline.scenario;

import dev.faultline.simulation.RunSettings.Bounds;
import dev.faultline.values.About;

/** The YAML keys of the event limits at which a run is aborted as undecided. */
public record BoundsSection(
    @About("The maximum number of events in a run.") long events,
    @About("The maximum number of events at one instant of virtual time.") long eventsPerInstant) {
  public static BoundsSection of(Bounds bounds) {
    return new BoundsSection(bounds.events(), bounds.eventsPerInstant());
  }

  public Bounds bounds() {
    return new Bounds(events, eventsPerInstant);
  }
}
