package dev.faultline.scenario.file;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Precheck for an admin command that would remove the last voter. It considers only commands with a
 * fixed time and known targets.
 */
public final class LastVoterRemovalPrecheck {
  LastVoterRemovalPrecheck() {}

  private record FixedCommand(Fault fault, Duration time, AdminRequest ask, Target target) {}

  /**
   * Returns the first admin command that leaves no voter, assuming that all earlier ones succeed.
   * Returns empty if voters may be added whose identity is not known before the run.
   *
   * @param members the initial members
   */
  public static Optional<Fault> removal(List<NodeId> members, List<Fault> faults) {
    List<FixedCommand> commands = new ArrayList<>();
    for (Fault fault : faults) {
      Optional<FixedCommand> command = fixedCommand(fault);
      if (command.isEmpty() && addsVoters(fault.effect())) {
        return Optional.empty();
      }
      command.ifPresent(commands::add);
    }
    commands.sort(Comparator.comparing(FixedCommand::time));
    Set<NodeId> voters = new TreeSet<>(members);
    return commands.stream()
        .filter(command -> removesLastVoter(command, voters))
        .findFirst()
        .map(FixedCommand::fault);
  }

  private static Optional<FixedCommand> fixedCommand(Fault fault) {
    return fault instanceof Fault.Once(FaultAction action)
            && action.start() instanceof StartCondition.At(Duration time)
            && action.effect() instanceof Effect.Order(AdminRequest ask, Target target)
            && (target instanceof Target.Named || target instanceof Target.All)
            && !ask.equals(new AdminRequest.Replace(Optional.empty()))
        ? Optional.of(new FixedCommand(fault, time, ask, target))
        : Optional.empty();
  }

  private static boolean addsVoters(Effect effect) {
    return effect instanceof Effect.Order order
        && switch (order.ask()) {
          case AdminRequest.Add(boolean learner) -> !learner;
          case AdminRequest.Replace replace -> true;
          case AdminRequest.Members members -> true;
          case AdminRequest.Remove remove -> false;
          case AdminRequest.Transfer transfer -> false;
        };
  }

  /** Applies the command to the voters, and returns whether none is left. */
  private static boolean removesLastVoter(FixedCommand command, Set<NodeId> voters) {
    List<NodeId> servers =
        command.target() instanceof Target.Named(List<NodeId> named) ? named : List.copyOf(voters);
    command.ask().carryOut(servers, voters);
    return voters.isEmpty();
  }
}
