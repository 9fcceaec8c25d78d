package dev.faultline.scenario;

import dev.faultline.random.Chance;
import dev.faultline.random.EventFork;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** The YAML keys of {@link Chance} and of the forks that it stores. */
record RandomnessSection(
    @About("Forks of the run: each changes the random draws from a given time on.")
        List<Chance.Salt> salts,
    @About("Gives each link and server a fixed speed within its declared distribution.")
        Optional<Chance.Priorities> priorities,
    @About("Forks after an event, which also redraw operations and repeated faults.")
        List<EventFork> forks) {
  static RandomnessSection of(Chance chance) {
    return new RandomnessSection(chance.salts(), chance.priorities(), EventFork.in(chance));
  }

  Chance chance() {
    return EventFork.append(new Chance(List.copyOf(salts), priorities), forks);
  }
}
