package dev.faultline.protocols.raft;

import dev.faultline.order.Order;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates admin commands into membership goals, and validates them. */
final class MembershipCommands {
  private MembershipCommands() {}

  /** Returns the servers that the command adds, whose disk IDs must be queried first. */
  static List<NodeId> joiningServers(Order order, Configuration current) {
    return switch (order) {
      case Order.Add add -> List.of(add.server());
      case Order.Replace replace -> List.of(replace.by());
      case Order.Members(List<NodeId> servers) ->
          servers.stream().filter(server -> current.member(server).isEmpty()).toList();
      case Order.Remove remove -> List.of();
      case Order.Transfer transfer -> List.of();
    };
  }

  /**
   * Returns the goals that implement a command, in order.
   *
   * @param disks the disk IDs of the new servers
   */
  static List<TargetMembership> goals(Order order, Configuration current, Map<NodeId, Long> disks) {
    return switch (order) {
      case Order.Add(NodeId server, boolean learner) -> {
        Member member = member(server, disks);
        yield List.of(
            learner ? new TargetMembership.Learning(member) : new TargetMembership.Voting(member));
      }
      case Order.Remove(NodeId server) -> List.of(new TargetMembership.Gone(server));
      case Order.Replace(NodeId server, NodeId by) ->
          server.equals(by)
              ? List.of(new TargetMembership.Voting(member(by, disks)))
              : List.of(
                  new TargetMembership.Voting(member(by, disks)),
                  new TargetMembership.Gone(server));
      case Order.Members(List<NodeId> servers) ->
          List.of(
              new TargetMembership.VotersOnly(
                  servers.stream()
                      .map(each -> current.member(each).orElseGet(() -> member(each, disks)))
                      .toList()));
      case Order.Transfer transfer -> List.of();
    };
  }

  private static Member member(NodeId server, Map<NodeId, Long> disks) {
    return new Member(server, disks.getOrDefault(server, Member.FORMATTED));
  }

  /** Returns why a command is invalid, or empty if it is valid. */
  static Optional<String> refusal(Order order, Configuration current, Map<NodeId, Long> disks) {
    return switch (order) {
      case Order.Add(NodeId server, boolean learner) ->
          refusalToAdd(member(server, disks), learner, current);
      case Order.Remove(NodeId server) -> refusalToRemove(server, current);
      case Order.Replace(NodeId server, NodeId by) ->
          refusalIfUnknown(server, current)
              .or(() -> refusalToAdd(member(by, disks), false, current));
      case Order.Members(List<NodeId> servers) ->
          servers.isEmpty() ? Optional.of("nobody would have a vote") : Optional.empty();
      case Order.Transfer(NodeId to) -> refusalIfUnknown(to, current);
    };
  }

  private static Optional<String> refusalToAdd(
      Member member, boolean learner, Configuration current) {
    if (current.voters().contains(member)) {
      return Optional.of(member.server() + " is a member already");
    }
    return learner && current.learners().contains(member)
        ? Optional.of(member.server() + " is a learner already")
        : Optional.empty();
  }

  private static Optional<String> refusalToRemove(NodeId server, Configuration current) {
    boolean isLast = current.servers().equals(List.of(server));
    return isLast ? Optional.of(server + " is the last voter") : refusalIfUnknown(server, current);
  }

  private static Optional<String> refusalIfUnknown(NodeId server, Configuration current) {
    return current.member(server).isPresent()
        ? Optional.empty()
        : Optional.of(server + " is no member");
  }
}
