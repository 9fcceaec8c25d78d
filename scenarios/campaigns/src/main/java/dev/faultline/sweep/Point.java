package dev.faultline.sweep;

import dev.faultline.scenario.Scenario;
import java.util.List;

/**
 * One point of a sweep's grid: a combination of values, with the scenario that results from it.
 *
 * @param values one for each axis
 * @param place the index on the x-axis, from 0
 * @param overrides all overrides that turn the scenario file into the scenario of this point
 * @param digest a hash of everything but the seed that determines a run: scenario, data and code
 */
public record Point(
    List<String> values, int place, List<String> overrides, Scenario scenario, String digest) {
  /** Returns the cache key of a run. Runs with the same key have the same result. */
  public String key(long seed) {
    return digest + "_" + seed;
  }
}
