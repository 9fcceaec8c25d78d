package dev.faultline.simulation;

import java.util.stream.Stream;

/**
 * A setting or flaw that has no effect under a configuration; setting it causes a warning.
 *
 * @param name the path of a setting or of a whole section in the configuration, or the id of a flaw
 * @param needs what would give it an effect, in words that follow "it needs": {@code "mode:
 *     asynchronous"}
 */
public record InactiveSetting(String name, String needs) {
  /** Returns the named settings and flaws as inactive, or none if {@code met} is true. */
  public static Stream<InactiveSetting> unless(boolean met, String needs, String... names) {
    return met ? Stream.empty() : Stream.of(names).map(name -> new InactiveSetting(name, needs));
  }

  /** Returns whether a path names this setting or a setting inside this section. */
  public boolean covers(String path) {
    return path.equals(name) || path.startsWith(name + ".") || path.startsWith(name + "[");
  }
}
