package dev.faultline.simulation;

import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A setting or a flaw that has no effect under a configuration. Whoever states it gets a warning.
 *
 * @param name the path of a setting or of a whole section in the configuration, or the id of a flaw
 * @param needs what would give it an effect, in words that follow "it needs": {@code "mode:
 *     asynchronous"}
 */
@API(status = API.Status.STABLE)
public record InactiveSetting(String name, String needs) {
  /** These settings and flaws, unless what they need is the case. */
  public static Stream<InactiveSetting> unless(boolean met, String needs, String... names) {
    return met ? Stream.empty() : Stream.of(names).map(name -> new InactiveSetting(name, needs));
  }

  /** Is a path that of this setting, or of one inside this section? */
  public boolean covers(String path) {
    return path.equals(name) || path.startsWith(name + ".") || path.startsWith(name + "[");
  }
}
