package dev.faultline.protocols.raft;

import dev.faultline.order.Order;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What an order means for the members, and when it makes no sense. */
final class MembershipOrders {
  private MembershipOrders() {}

  /** The servers that become members, with the disks that they have now: these have to be known. */
  static List<NodeId> newcomers(Order order, Configuration present) {
    return switch (order) {
      case Order.Add add -> List.of(add.server());
      case Order.Replace replace -> List.of(replace.by());
      case Order.Members(List<NodeId> servers) ->
          servers.stream().filter(server -> present.member(server).isEmpty()).toList();
      case Order.Remove remove -> List.of();
      case Order.Transfer transfer -> List.of();
    };
  }

  /**
   * Goals to reach one after the other.
   *
   * @param disks of the newcomers
   */
  static List<Goal> goals(Order order, Configuration present, Map<NodeId, Long> disks) {
    return switch (order) {
      case Order.Add(NodeId server, boolean learner) -> {
        Member member = member(server, disks);
        yield List.of(learner ? new Goal.Learning(member) : new Goal.Voting(member));
      }
      case Order.Remove(NodeId server) -> List.of(new Goal.Gone(server));
      case Order.Replace(NodeId server, NodeId by) ->
          server.equals(by)
              ? List.of(new Goal.Voting(member(by, disks)))
              : List.of(new Goal.Voting(member(by, disks)), new Goal.Gone(server));
      case Order.Members(List<NodeId> servers) ->
          List.of(
              new Goal.VotersOnly(
                  servers.stream()
                      .map(each -> present.member(each).orElseGet(() -> member(each, disks)))
                      .toList()));
      case Order.Transfer transfer -> List.of();
    };
  }

  private static Member member(NodeId server, Map<NodeId, Long> disks) {
    return new Member(server, disks.getOrDefault(server, Member.FORMATTED));
  }

  /** Why an order cannot be carried out; empty when it can. */
  static Optional<String> refusal(Order order, Configuration present, Map<NodeId, Long> disks) {
    return switch (order) {
      case Order.Add(NodeId server, boolean learner) ->
          newMember(member(server, disks), learner, present);
      case Order.Remove(NodeId server) -> leaving(server, present);
      case Order.Replace(NodeId server, NodeId by) ->
          known(server, present).or(() -> newMember(member(by, disks), false, present));
      case Order.Members(List<NodeId> servers) ->
          servers.isEmpty() ? Optional.of("nobody would have a vote") : Optional.empty();
      case Order.Transfer(NodeId to) -> known(to, present);
    };
  }

  private static Optional<String> newMember(Member member, boolean learner, Configuration present) {
    if (present.voters().contains(member)) {
      return Optional.of(member.server() + " is a member already");
    }
    return learner && present.learners().contains(member)
        ? Optional.of(member.server() + " is a learner already")
        : Optional.empty();
  }

  private static Optional<String> leaving(NodeId server, Configuration present) {
    boolean isLast = present.servers().equals(List.of(server));
    return isLast ? Optional.of(server + " is the last voter") : known(server, present);
  }

  private static Optional<String> known(NodeId server, Configuration present) {
    return present.member(server).isPresent()
        ? Optional.empty()
        : Optional.of(server + " is no member");
  }
}
