package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The cluster membership, as a log entry sets it.
 *
 * @param voters the voting members
 * @param outgoing the old voters, whose majority is also needed during joint consensus (Raft paper,
 *     section 6); otherwise empty
 * @param learners the members that receive the log but do not vote
 */
public record Configuration(List<Member> voters, List<Member> outgoing, List<Member> learners)
    implements Command {
  /** The configuration of a server that has not joined a cluster. */
  public static final Configuration NONE = new Configuration(List.of(), List.of(), List.of());

  public Configuration {
    voters = List.copyOf(voters);
    outgoing = List.copyOf(outgoing);
    learners = List.copyOf(learners);
    requireOnce(voters);
    requireOnce(outgoing);
  }

  /** Requires that no server votes twice, even with different disks. */
  private static void requireOnce(List<Member> voters) {
    Set<NodeId> servers = new HashSet<>();
    for (Member voter : voters) {
      if (!servers.add(voter.server())) {
        throw new IllegalArgumentException("voters must be distinct, got " + names(voters));
      }
    }
  }

  /** Returns the initial configuration, in which all these servers vote. */
  public static Configuration initial(List<NodeId> servers) {
    return new Configuration(servers.stream().map(Member::initial).toList(), List.of(), List.of());
  }

  /** Returns whether this is a joint configuration, which needs two majorities. */
  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** Returns all members that receive the log, without duplicates. */
  public List<Member> members() {
    if (outgoing.isEmpty() && learners.isEmpty()) {
      return voters;
    }
    List<Member> all = new ArrayList<>(voters);
    for (Member member : outgoing) {
      if (!voters.contains(member)) {
        all.add(member);
      }
    }
    all.addAll(learners);
    return all;
  }

  /** Returns the member that runs on this server. */
  public Optional<Member> member(NodeId server) {
    for (Member member : members()) {
      if (member.server().equals(server)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /** Returns whether this member is a current or outgoing voter. */
  public boolean isVoter(Member member) {
    return voters.contains(member) || outgoing.contains(member);
  }

  /** Returns whether this server is a current or outgoing voter, with any disk. */
  public boolean hasVoter(NodeId server) {
    return contains(voters, server) || contains(outgoing, server);
  }

  /** Returns the servers of the voters, without the outgoing ones. */
  public List<NodeId> servers() {
    return voters.stream().map(Member::server).toList();
  }

  /** Returns a copy with additional learners. */
  public Configuration withLearners(List<Member> more) {
    List<Member> all = new ArrayList<>(learners);
    all.addAll(more);
    return new Configuration(voters, outgoing, all);
  }

  /** Returns a copy in which a learner has become a voter. */
  public Configuration promoting(Member learner) {
    List<Member> all = new ArrayList<>(voters);
    all.add(learner);
    return new Configuration(all, outgoing, without(learners, learner.server()));
  }

  /** Returns a copy without this server. */
  public Configuration without(NodeId server) {
    return new Configuration(
        without(voters, server), without(outgoing, server), without(learners, server));
  }

  /** Returns the joint configuration for the transition to new voters. */
  public Configuration jointWith(List<Member> newVoters) {
    return new Configuration(
        newVoters,
        voters,
        learners.stream().filter(learner -> !newVoters.contains(learner)).toList());
  }

  /** Returns the configuration that ends joint consensus, without the outgoing voters. */
  public Configuration settled() {
    return new Configuration(voters, List.of(), learners);
  }

  @Override
  public String describe() {
    String from = isJoint() ? "members " + names(outgoing) + " and " : "members ";
    String learning = learners.isEmpty() ? "" : ", learning " + names(learners);
    return from + names(voters) + learning;
  }

  /** Returns whether this server is one of these members, with any disk. */
  public static boolean contains(List<Member> members, NodeId server) {
    for (Member member : members) {
      if (member.server().equals(server)) {
        return true;
      }
    }
    return false;
  }

  private static List<Member> without(List<Member> members, NodeId server) {
    return members.stream().filter(member -> !member.server().equals(server)).toList();
  }

  private static String names(List<Member> members) {
    return members.stream().map(member -> member.server().name()).collect(Collectors.joining(" "));
  }
}
