package dev.faultline.network;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The active degradations of links, and whether each has changed the fate of a message. */
final class LinkDegradations {
  private final Network network;
  private final List<LinkDegradation> noises = new ArrayList<>();

  /** The degradations that have not changed the fate of any message yet. */
  private final List<WatchedNoise> idleNoises = new ArrayList<>();

  private static final class WatchedNoise {
    private final LinkDegradation noise;
    private boolean hasActed;

    WatchedNoise(LinkDegradation noise) {
      this.noise = noise;
    }
  }

  LinkDegradations(Network network) {
    this.network = network;
  }

  void add(LinkDegradation noise) {
    noises.add(noise);
  }

  /** Starts watching a degradation; the result tells whether it has had an effect. */
  BooleanSupplier watch(LinkDegradation noise) {
    WatchedNoise watched = new WatchedNoise(noise);
    idleNoises.add(watched);
    return () -> watched.hasActed;
  }

  void remove(LinkDegradation noise) {
    idleNoises.removeIf(watched -> watched.noise.equals(noise));
    noises.remove(noise);
  }

  /** Returns whether a degradation replaces the route, and with it the delays of message types. */
  boolean replacesRoute(Endpoint from, Endpoint to) {
    for (LinkDegradation noise : noises) {
      if (!noise.keepsRoute() && noise.links().covers(from, to)) {
        return true;
      }
    }
    return false;
  }

  /** Returns a route with all degradations of its link, except one that is omitted. */
  Route apply(Route plain, Endpoint from, Endpoint to, @Nullable LinkDegradation omitted) {
    Route route = plain;
    for (int i = 0; i < noises.size(); i++) {
      LinkDegradation noise = noises.get(i);
      if (noise != omitted && noise.links().covers(from, to)) {
        route = route.withNoise(noise);
      }
    }
    return route;
  }

  /**
   * Finds the degradations that change this transmission: without them it would go differently, or
   * they alone would change it in the same way, like two faults that each lose it. Draws are keyed,
   * so repeating them changes nothing.
   */
  void noteTransmission(
      Endpoint from, Endpoint to, Link link, long who, int ordinal, boolean mayBeCopied) {
    for (int i = idleNoises.size() - 1; i >= 0; i--) {
      WatchedNoise watched = idleNoises.get(i);
      if (!watched.noise.links().covers(from, to)) {
        continue;
      }
      Network.Fate actual = network.fate(link, who, ordinal, mayBeCopied);
      Route plain = network.plainRoute(from, to);
      Link without = apply(plain, from, to, watched.noise).link();
      if (!actual.equals(network.fate(without, who, ordinal, mayBeCopied))
          || (!actual.equals(network.fate(plain.link(), who, ordinal, mayBeCopied))
              && actual.equals(
                  network.fate(
                      plain.link().withNoise(watched.noise), who, ordinal, mayBeCopied)))) {
        watched.hasActed = true;
        idleNoises.remove(i);
      }
    }
  }
}
