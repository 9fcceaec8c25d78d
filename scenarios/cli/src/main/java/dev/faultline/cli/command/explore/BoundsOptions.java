package dev.faultline.cli.command.explore;

import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.NodeSelection;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that override the section {@code explore} of a scenario. */
final class BoundsOptions {
  @Option(
      names = "--operations",
      paramLabel = "N",
      description =
          "the operations of all clients together (if only other bounds are given: all that the scenario lists; with --from, 0 further ones)")
  private @Nullable Integer operations;

  @Option(
      names = "--timeouts",
      paramLabel = "N",
      description = "how often timers fire in all, apart from those of --timer (default: 0)")
  private @Nullable Integer timeouts;

  @Option(
      names = "--timer",
      paramLabel = "NAME=N",
      description = "how often the timers of this name fire; can be repeated")
  private List<String> timers = List.of();

  @Option(
      names = "--crashes",
      paramLabel = "N",
      description = "how often a server crashes and restarts (default: 0)")
  private @Nullable Integer crashes;

  @Option(
      names = "--may-crash",
      paramLabel = "LIST",
      description = "the servers that may crash: n1,n2 (default: all)")
  private @Nullable String mayCrash;

  @Option(
      names = "--duplicates",
      paramLabel = "N",
      description = "how many messages arrive a second time (default: 0)")
  private @Nullable Integer duplicates;

  @Option(
      names = "--losses",
      paramLabel = "N",
      description =
          "how many messages are lost before a deadlock or quiescence, or on a fifo link (default: 0)")
  private @Nullable Integer losses;

  @Option(
      names = "--pauses",
      paramLabel = "N",
      description = "how often a node's clock advances by an hour without a timer (default: 0)")
  private @Nullable Integer pauses;

  @Option(
      names = "--slow-disks",
      paramLabel = "LIST|all|none",
      description = "the nodes that handle other events while a sync is pending (default: all)")
  private @Nullable String slowDisks;

  @Option(
      names = "--fixed-choices",
      description = "tries one result of each random choice, instead of all")
  private boolean fixedChoices;

  @Option(
      names = "--no-deadlock",
      description = "accepts a state in which a client waits and nothing can happen")
  private boolean noDeadlock;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns the scenario with these options in place of its own bounds. */
  Scenario applyTo(Scenario scenario) {
    ExploreSection own =
        scenario.extensions().get(ExploreSection.class).orElse(ExploreSection.EMPTY);
    ExploreSection bounds =
        new ExploreSection(
            count("--operations", operations).or(own::operations),
            count("--timeouts", timeouts).or(own::timeouts),
            timers.isEmpty() ? own.timers() : Optional.of(timers(own)),
            count("--crashes", crashes).or(own::crashes),
            nodes("--may-crash", mayCrash).or(own::mayCrash),
            count("--duplicates", duplicates).or(own::duplicates),
            count("--losses", losses).or(own::losses),
            count("--pauses", pauses).or(own::pauses),
            nodes("--slow-disks", slowDisks).or(own::slowDisks),
            fixedChoices ? Optional.of(true) : own.fixedChoices(),
            noDeadlock ? Optional.of(false) : own.deadlock());
    if (mayCrash != null && bounds.crashes().orElse(0) == 0) {
      throw new ParameterException(
          command.commandLine(), "--may-crash: expected --crashes above 0 as well");
    }
    return bounds.equals(own)
        ? scenario
        : scenario.edited(draft -> draft.extensions = scenario.extensions().with(bounds));
  }

  private Optional<Integer> count(String option, @Nullable Integer count) {
    if (count != null && (count < 0 || count > ExploreSection.MAX_COUNT)) {
      throw new ParameterException(
          command.commandLine(),
          option + ": expected a number from 0 to " + ExploreSection.MAX_COUNT + ", got " + count);
    }
    return Optional.ofNullable(count);
  }

  private SortedMap<String, Integer> timers(ExploreSection own) {
    SortedMap<String, Integer> all = new TreeMap<>(own.timers().orElseGet(TreeMap::new));
    for (String timer : timers) {
      int equals = timer.lastIndexOf('=');
      String firings = timer.substring(equals + 1).strip();
      if (equals < 1 || !firings.matches("-?[0-9]{1,9}")) {
        throw new ParameterException(
            command.commandLine(),
            "--timer: expected a name and a number, such as 'election timeout=2', got '"
                + timer
                + "'");
      }
      all.put(
          timer.substring(0, equals).strip(),
          count("--timer", Integer.valueOf(firings)).orElseThrow());
    }
    return all;
  }

  private Optional<NodeSelection> nodes(String option, @Nullable String list) {
    if (list == null) {
      return Optional.empty();
    }
    try {
      return NodeSelection.ofWord(list)
          .or(() ->
              Optional.of(
                  NodeSelection.of(
                      Stream.of(list.split(",", -1))
                          .map(String::strip)
                          .map(NodeId::parse)
                          .distinct()
                          .toList())));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          command.commandLine(),
          option + ": expected nodes such as n1,n2, all or none, got '" + list + "'");
    }
  }
}
