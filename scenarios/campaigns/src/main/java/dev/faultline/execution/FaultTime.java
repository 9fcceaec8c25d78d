package dev.faultline.execution;

import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import java.util.List;
import java.util.stream.Stream;

/**
 * A time from the start of a fault that a family measures, beside those to detect and to recover.
 *
 * @param verb what it is the time to, such as {@code page}; it names columns and JSON members
 */
public record FaultTime(String verb, TimeSinceFault time) {

  /** Returns the worst of each such time in a run. */
  public static List<FaultTime> of(RunResult result) {
    return PluginLoader.providers(FaultTimePlugin.class).stream()
        .flatMap(plugin -> plugin.worst(result).stream())
        .toList();
  }

  /** Returns the distinct verbs of some times, in order. */
  public static List<String> verbs(Stream<FaultTime> times) {
    return times.map(FaultTime::verb).distinct().toList();
  }

  /**
   * Returns the worst of the times with this verb; {@link TimeSinceFault#UNTOLD} if there is none.
   */
  public static TimeSinceFault worst(String verb, Stream<FaultTime> times) {
    return TimeSinceFault.worst(times.filter(each -> each.verb.equals(verb)).map(FaultTime::time));
  }
}
