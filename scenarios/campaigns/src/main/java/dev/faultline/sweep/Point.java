package dev.faultline.sweep;

import dev.faultline.scenario.Scenario;
import java.util.List;

/**
 * One combination of values of a grid.
 *
 * @param values one for each axis
 * @param place along its line, from 0
 * @param overrides all that make its scenario of the file
 * @param digest of all that decides its runs but their seeds: scenario, data files and code
 */
public record Point(
    List<String> values, int place, List<String> overrides, Scenario scenario, String digest) {
  /** Runs with the same key have the same result. */
  public String key(long seed) {
    return digest + "_" + seed;
  }
}
