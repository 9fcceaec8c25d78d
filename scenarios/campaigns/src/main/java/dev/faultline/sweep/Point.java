package dev.faultline.sweep;

import dev.faultline.scenario.Scenario;
import java.util.List;

/**
 * One combination of values of a grid.
 *
 * @param values one for each axis
 * @param place the index along its line, from 0
 * @param overrides all overrides that turn the file into its scenario
 * @param digest a hash of everything but the seed that determines a run: scenario, data and code
 */
public record Point(
    List<String> values, int place, List<String> overrides, Scenario scenario, String digest) {
  /** Returns the cache key of a run. Runs with the same key have the same result. */
  public String key(long seed) {
    return digest + "_" + seed;
  }
}
