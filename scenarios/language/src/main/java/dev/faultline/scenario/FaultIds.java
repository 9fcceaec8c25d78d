package dev.faultline.scenario;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.EventOccurred;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.fault.FaultRule.Trigger;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates and validates fault ids. A fault's random draws are keyed by its id, so the id
 * describes the fault rather than its list position: {@code crash-32s}, {@code pause-every-5s}.
 * Duplicates get a numeric suffix.
 */
public final class FaultIds {
  public static final Codec<String> CODEC =
      Codecs.pattern(
          "an id of up to 100 letters, digits, '-', '_' and '.', a letter or a digit first",
          "^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$");

  private static final Pattern INJECTION_ID = Pattern.compile("(.+)\\.[0-9]+");

  private FaultIds() {}

  /**
   * Validates the explicit ids, and generates one for each fault that has none.
   *
   * @param list the YAML list of the faults, for error positions
   */
  public static List<Fault> complete(List<Fault> faults, Value list) {
    List<Fault> complete = named(faults, new HashSet<>(explicitIds(faults, list).keySet()));
    rejectInjectionIds(complete, list);
    return complete;
  }

  /** Returns the faults with generated ids in place of their own. */
  public static List<Fault> regenerated(List<Fault> faults) {
    return named(faults.stream().map(fault -> fault.named("")).toList(), new HashSet<>());
  }

  private static List<Fault> named(List<Fault> faults, Set<String> taken) {
    List<Fault> complete = new ArrayList<>();
    Map<String, Integer> lastSuffix = new HashMap<>();
    for (Fault fault : faults) {
      Fault named =
          fault.id().isEmpty()
              ? fault.named(
                  unusedId(fault.effect().kind().word() + baseName(fault), taken, lastSuffix))
              : fault;
      taken.add(named.id());
      complete.add(named);
    }
    return complete;
  }

  private static Map<String, Integer> explicitIds(List<Fault> faults, Value list) {
    Map<String, Integer> explicitIds = new HashMap<>();
    for (int i = 0; i < faults.size(); i++) {
      String id = faults.get(i).id();
      Integer first = id.isEmpty() ? null : explicitIds.putIfAbsent(id, i);
      if (first != null) {
        throw idOf(list, i).error("the id '" + id + "' is taken by faults[" + first + "]");
      }
    }
    return explicitIds;
  }

  /** Rejects an id like {@code x.1}, which names an injection of the repeated fault {@code x}. */
  private static void rejectInjectionIds(List<Fault> faults, Value list) {
    Set<String> rules = new HashSet<>();
    faults.stream().filter(Fault.Repeated.class::isInstance).forEach(rule -> rules.add(rule.id()));
    for (int i = 0; i < faults.size(); i++) {
      Matcher matcher = INJECTION_ID.matcher(faults.get(i).id());
      if (matcher.matches() && rules.contains(matcher.group(1))) {
        String rule = matcher.group(1);
        throw idOf(list, i)
            .error(
                "an id such as '"
                    + rule
                    + ".1' is reserved for the occurrences of the fault '"
                    + rule
                    + "'");
      }
    }
  }

  private static Value idOf(Value list, int index) {
    Value fault = list.items(CODEC).get(index);
    return fault.get("id").orElse(fault);
  }

  /** Returns an unused id, continuing from the last suffix that was tried for the base name. */
  private static String unusedId(
      String baseName, Set<String> taken, Map<String, Integer> lastSuffix) {
    int number = lastSuffix.getOrDefault(baseName, 0) + 1;
    while (taken.contains(numbered(baseName, number))) {
      number++;
    }
    lastSuffix.put(baseName, number);
    return numbered(baseName, number);
  }

  private static String numbered(String baseName, int number) {
    return number == 1 ? baseName : baseName + "-" + number;
  }

  private static String baseName(Fault fault) {
    return switch (fault) {
      case Fault.Once once -> baseName(once.action().start());
      case Fault.Repeated repeated ->
          switch (repeated.rule().schedule()) {
            case Every every -> "-every-" + Durations.format(every.period());
            case AtRandom random -> "-random";
            case Each each -> "-each" + baseName(each.trigger());
          };
    };
  }

  private static String baseName(StartCondition anchor) {
    return switch (anchor) {
      case StartCondition.At at -> "-" + Durations.format(at.time());
      case StartCondition.OnEvent on -> baseName(on.node(), word(on.event()));
      case StartCondition.OnDisk on -> baseName(on.node(), word(on.point()));
    };
  }

  private static String baseName(Trigger trigger) {
    return switch (trigger) {
      case EventOccurred on -> baseName(on.node(), word(on.event()));
      case DiskReached on -> baseName(on.node(), word(on.point()));
    };
  }

  private static String baseName(Optional<NodeId> node, String what) {

    return node.map(name -> "-" + name).orElse("") + "-" + what.replace(' ', '-');
  }

  private static String word(DiskPoint point) {
    return point.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String word(EventTrigger event) {
    return event instanceof CallTrigger call
        ? call.site().when().word() + " " + call.site().call().word()
        : event.name();
  }
}
