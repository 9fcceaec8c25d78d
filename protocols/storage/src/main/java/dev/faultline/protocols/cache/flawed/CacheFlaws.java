package dev.faultline.protocols.cache.flawed;

import dev.faultline.protocols.cache.CacheSafetyRules;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.Consumer;

/** The injectable bugs of the cache, which every store with a cache offers. */
public final class CacheFlaws {
  /** The ids of these flaws, which tell them from those of the store. */
  public static final List<String> IDS = List.of("M01", "M02");

  private CacheFlaws() {}

  /** Declares the flaws in a protocol's spec, and returns that spec. */
  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "M01",
            "A cache node ignores the invalidation of a key that has no entry, so the key's lease stays valid.",
            "the stale set of Nishtala and others, NSDI 2013, section 3.2.1"),
        () ->
            new CacheSafetyRules() {
              @Override
              public boolean voidsLease(boolean hadEntry) {
                return hadEntry;
              }
            });
    spec.flaw(
        new Flaw(
            "M02",
            "A client invalidates the cache before it writes to the database, not afterwards.",
            "known from practice; no one publication"),
        () ->
            new CacheSafetyRules() {
              @Override
              public void write(
                  Consumer<Runnable> database, Consumer<Runnable> cache, Runnable done) {
                cache.accept(() -> database.accept(done));
              }
            });
    return spec;
  }
}
