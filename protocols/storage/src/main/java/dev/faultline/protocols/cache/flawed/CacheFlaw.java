package dev.faultline.protocols.cache.flawed;

import dev.faultline.protocols.cache.CacheSafetyRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.function.Consumer;

/** The injectable bugs of the cache, which every store with a cache offers. */
public enum CacheFlaw implements KnownFlaw<CacheSafetyRules> {
  M01(
      "A cache node ignores the invalidation of a key that has no entry, so the key's lease stays valid.",
      "the stale set of Nishtala and others, NSDI 2013, section 3.2.1") {
    @Override
    public CacheSafetyRules rules() {
      return new CacheSafetyRules() {
        @Override
        public boolean voidsLease(boolean hadEntry) {
          return hadEntry;
        }
      };
    }
  },
  M02(
      "A client invalidates the cache before it writes to the database, not afterwards.",
      "known from practice; no one publication") {
    @Override
    public CacheSafetyRules rules() {
      return new CacheSafetyRules() {
        @Override
        public void write(Consumer<Runnable> database, Consumer<Runnable> cache, Runnable done) {
          cache.accept(() -> database.accept(done));
        }
      };
    }
  };

  private final String about;
  private final String source;

  CacheFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
