package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * The members of a replicated system, as a log entry sets them.
 *
 * @param voters those who decide
 * @param outgoing those who decide too, with a majority of their own, while the system passes from
 *     them to the voters (paper on Raft, section 6, "joint consensus"); else empty
 * @param learners those who get the log and decide nothing
 */
@API(status = API.Status.STABLE)
public record Configuration(List<Member> voters, List<Member> outgoing, List<Member> learners)
    implements Command {
  /** Of a server that belongs to nothing yet. */
  public static final Configuration NONE = new Configuration(List.of(), List.of(), List.of());

  public Configuration {
    voters = List.copyOf(voters);
    outgoing = List.copyOf(outgoing);
    learners = List.copyOf(learners);
    requireOnce(voters);
    requireOnce(outgoing);
  }

  /** A server has one vote, whatever its disks are. */
  private static void requireOnce(List<Member> voters) {
    if (voters.stream().map(Member::server).distinct().count() < voters.size()) {
      throw new IllegalArgumentException("a server votes once, got voters " + names(voters));
    }
  }

  /** The members that a system starts with. */
  public static Configuration initial(List<NodeId> servers) {
    return new Configuration(servers.stream().map(Member::initial).toList(), List.of(), List.of());
  }

  /** Do two majorities have to agree? */
  public boolean isJoint() {
    return !outgoing.isEmpty();
  }

  /** Everyone who gets the log, once. */
  public List<Member> members() {
    if (outgoing.isEmpty() && learners.isEmpty()) {
      return voters;
    }
    List<Member> all = new ArrayList<>(voters);
    outgoing.stream().filter(member -> !voters.contains(member)).forEach(all::add);
    all.addAll(learners);
    return all;
  }

  /** The member that this server is. */
  public Optional<Member> member(NodeId server) {
    for (Member member : members()) {
      if (member.server().equals(server)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /** Does this member decide, be it on its way out? */
  public boolean isVoter(Member member) {
    return voters.contains(member) || outgoing.contains(member);
  }

  /** Does this server decide, with whatever disk, be it on its way out? */
  public boolean hasVoter(NodeId server) {
    return contains(voters, server) || contains(outgoing, server);
  }

  /** The servers that decide in the end. */
  public List<NodeId> servers() {
    return voters.stream().map(Member::server).toList();
  }

  /** The same and a learner. */
  public Configuration withLearners(List<Member> more) {
    List<Member> all = new ArrayList<>(learners);
    all.addAll(more);
    return new Configuration(voters, outgoing, all);
  }

  /** The same, in which a learner decides. */
  public Configuration promoting(Member learner) {
    List<Member> all = new ArrayList<>(voters);
    all.add(learner);
    return new Configuration(all, outgoing, without(learners, learner.server()));
  }

  /** The same without a server. */
  public Configuration without(NodeId server) {
    return new Configuration(
        without(voters, server), without(outgoing, server), without(learners, server));
  }

  /** The way to other voters, who decide together with the present ones. */
  public Configuration jointWith(List<Member> newVoters) {
    return new Configuration(
        newVoters,
        voters,
        learners.stream().filter(learner -> !newVoters.contains(learner)).toList());
  }

  /** The end of that way: the outgoing voters are gone. */
  public Configuration settled() {
    return new Configuration(voters, List.of(), learners);
  }

  @Override
  public String inWords() {
    String from = isJoint() ? "members " + names(outgoing) + " and " : "members ";
    String learning = learners.isEmpty() ? "" : ", learning " + names(learners);
    return from + names(voters) + learning;
  }

  /** Is this server one of these members, with whatever disk? */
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
