package dev.faultline.scenario;

import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The section {@code explore} of a scenario. A count that is omitted is 0. */
@About("The bounds within which the command explore tries every order of events.")
public record ExploreSection(
    @About(
            "How many operations the clients invoke: the first of those that are listed, or else of those that the workload draws. By default all listed ones. After a schedule it counts further ones.")
        Optional<Integer> operations,
    @About(
            "How often timers may fire in all, apart from those in 'timers' and those with a delay of 0.")
        Optional<Integer> timeouts,
    @About("How often the timers with each of these names may fire, on all nodes together.")
        Optional<SortedMap<String, Integer>> timers,
    @About("How often a server may crash and restart, all servers together.")
        Optional<Integer> crashes,
    @About("The servers that may crash; by default all.") Optional<NodeSelection> mayCrash,
    @About("How many messages may be delivered a second time.") Optional<Integer> duplicates,
    @About(
            "How many messages may be lost before a deadlock or quiescence, or on a fifo link. Any other message may be lost anyway.")
        Optional<Integer> losses,
    @About("How often the clock of a node may advance by an hour without a timer firing.")
        Optional<Integer> pauses,
    @About(
            "The nodes that handle other events while a sync is pending; by default all. The syncs of the others complete at once.")
        Optional<NodeSelection> slowDisks,
    @About("Whether draws among at most 8 values take only one result, and not each of them.")
        Optional<Boolean> fixedChoices,
    @About(
            "Whether a state in which a client waits and nothing can happen is a violation; by default true.")
        Optional<Boolean> deadlock) {
  public static final String KEY = "explore";

  /** Far more than any search can exhaust. */
  public static final int MAX_COUNT = 100;

  /** A section that states nothing. */
  public static final ExploreSection EMPTY =
      new ExploreSection(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public ExploreSection {
    operations.ifPresent(count -> Require.between("operations", count, 0, MAX_COUNT));
    timeouts.ifPresent(count -> Require.between("timeouts", count, 0, MAX_COUNT));
    timers.ifPresent(each ->
        each.forEach((name, count) -> Require.between("timers." + name, count, 0, MAX_COUNT)));
    crashes.ifPresent(count -> Require.between("crashes", count, 0, MAX_COUNT));
    duplicates.ifPresent(count -> Require.between("duplicates", count, 0, MAX_COUNT));
    losses.ifPresent(count -> Require.between("losses", count, 0, MAX_COUNT));
    pauses.ifPresent(count -> Require.between("pauses", count, 0, MAX_COUNT));
  }

  static Codec<ExploreSection> codec(Codecs codecs) {
    Codec<NodeSelection> nodes = NodeSelection.codec(codecs);
    return codecs.record(ExploreSection.class).with("mayCrash", nodes).with("slowDisks", nodes);
  }

  /** Returns the servers that may crash; empty for all. */
  public Optional<List<NodeId>> listedMayCrash() {
    return mayCrash.flatMap(NodeSelection::listed);
  }

  /** Returns the nodes with slow disks; empty for all. */
  public Optional<List<NodeId>> listedSlowDisks() {
    return slowDisks.flatMap(NodeSelection::listed);
  }

  /** Returns a copy with this many operations, unless it states a number. */
  public ExploreSection withDefaultOperations(int count) {
    return new ExploreSection(
        Optional.of(operations.orElse(count)),
        timeouts,
        timers,
        crashes,
        mayCrash,
        duplicates,
        losses,
        pauses,
        slowDisks,
        fixedChoices,
        deadlock);
  }
}
