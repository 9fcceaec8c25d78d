package dev.faultline.protocols.raft;

import static dev.faultline.protocols.raft.OneServer.N1;
import static dev.faultline.protocols.raft.OneServer.N2;
import static dev.faultline.protocols.raft.OneServer.N3;
import static dev.faultline.protocols.raft.OneServer.N4;
import static dev.faultline.protocols.raft.OneServer.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.raft.RaftFact.AddGivenUp;
import dev.faultline.protocols.raft.RaftMessage.AskDisk;
import dev.faultline.protocols.raft.RaftMessage.AskMembers;
import dev.faultline.protocols.raft.RaftMessage.ChangeMembers;
import dev.faultline.protocols.raft.RaftMessage.DiskIs;
import dev.faultline.protocols.raft.RaftMessage.FromOperator;
import dev.faultline.protocols.raft.RaftMessage.MembersAre;
import dev.faultline.protocols.raft.RaftMessage.MembersChanged;
import dev.faultline.protocols.raft.RaftMessage.OrderDone;
import dev.faultline.protocols.raft.RaftMessage.OrderRefused;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.testkit.FakeContext;
import dev.faultline.testkit.FakeContext.Sent;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The admin client, against servers that the test plays. */
class RaftAdministratorTest {
  private static final Duration MAX_SILENCE =
      RaftConfig.DEFAULT.electionTimeout().max().multipliedBy(10);
  private static final Configuration MEMBERS =
      voters(1, 2).withLearners(List.of(Member.initial(N3)));
  private final FakeContext<RaftMessage> context = new FakeContext<>("admin");
  private final RaftAdministrator admin =
      new RaftAdministrator(context, List.of(N1, N2), RaftConfig.DEFAULT);
  private final List<OrderOutcome> outcomes = new ArrayList<>();

  /** Executes a command in a cluster that agrees to everything, and returns the requests. */
  private List<RaftMessage> execute(Order order, Configuration members) {
    List<RaftMessage> requests = new ArrayList<>();
    admin.carryOut(order, outcomes::add);
    while (outcomes.isEmpty()) {
      Sent<RaftMessage> sent = context.takeSent().getFirst();
      requests.add(sent.message());
      long number = ((FromOperator) sent.message()).number();
      admin.receive(
          NodeId.of(sent.to()),
          switch (sent.message()) {
            case AskMembers ask -> new MembersAre(number, members, 5);
            case AskDisk ask -> new DiskIs(number, sent.to().equals("n4") ? 7 : 0);
            default -> new OrderDone(number);
          });
    }
    return requests;
  }

  static List<Arguments> validCommands() {
    Member fourth = new Member(N4, 7);
    return List.of(
        arguments(new Order.Add(N4, false), List.of(new TargetMembership.Voting(fourth))),
        arguments(new Order.Add(N4, true), List.of(new TargetMembership.Learning(fourth))),
        arguments(
            new Order.Add(N3, false), List.of(new TargetMembership.Voting(Member.initial(N3)))),
        arguments(new Order.Remove(N3), List.of(new TargetMembership.Gone(N3))),
        arguments(
            new Order.Replace(N2, N4),
            List.of(new TargetMembership.Voting(fourth), new TargetMembership.Gone(N2))),
        arguments(
            new Order.Members(List.of(N2, N4)),
            List.of(new TargetMembership.VotersOnly(List.of(Member.initial(N2), fourth)))));
  }

  @ParameterizedTest
  @MethodSource("validCommands")
  void aCommandBecomesGoalsThatNameTheDisksOfNewServers(Order order, List<TargetMembership> goals) {
    assertThat(execute(order, MEMBERS))
        .filteredOn(ChangeMembers.class::isInstance)
        .map(ChangeMembers.class::cast)
        .allMatch(change -> change.basis() == 5)
        .map(ChangeMembers::goal)
        .containsExactlyElementsOf(goals);
    assertThat(outcomes).containsExactly(new OrderOutcome.Done());
    assertThat(context.timer("retry").isRunning()).isFalse();
  }

  static List<Arguments> invalidCommands() {
    return List.of(
        arguments(new Order.Add(N2, true), MEMBERS, "n2 is a member already"),
        arguments(new Order.Add(N3, true), MEMBERS, "n3 is a learner already"),
        arguments(new Order.Remove(N4), MEMBERS, "n4 is no member"),
        arguments(new Order.Remove(N1), voters(1), "n1 is the last voter"),
        arguments(new Order.Replace(N4, N3), MEMBERS, "n4 is no member"),
        arguments(new Order.Replace(N1, N2), MEMBERS, "n2 is a member already"),
        arguments(new Order.Members(List.of()), MEMBERS, "nobody would have a vote"));
  }

  @ParameterizedTest
  @MethodSource("invalidCommands")
  void anInvalidCommandIsRefusedOnlyOnTheWordOfAConfirmedLeader(
      Order order, Configuration members, String why) {
    assertThat(execute(order, members))
        .filteredOn(AskMembers.class::isInstance)
        .map(ask -> ((AskMembers) ask).certain())
        .containsExactly(false, true);
    assertThat(outcomes).containsExactly(new OrderOutcome.Refused(why));
  }

  @Test
  void fetchesTheMembersAgainIfTheyChangedAndIgnoresOlderAnswers() {
    admin.carryOut(new Order.Remove(N2), outcomes::add);
    admin.receive(N1, new MembersAre(1, MEMBERS, 5));
    admin.receive(N1, new MembersChanged(2));
    admin.receive(N1, new OrderDone(2));
    admin.receive(N1, new MembersAre(3, MEMBERS, 6));
    admin.receive(N1, new OrderRefused(4, "why"));

    assertThat(context.takeSent())
        .map(Sent::message)
        .endsWith(new AskMembers(3, false), new ChangeMembers(4, new TargetMembership.Gone(N2), 6));
    assertThat(outcomes).containsExactly(new OrderOutcome.Refused("why"));
  }

  static List<Order> commandsThatAddN4() {
    return List.of(
        new Order.Add(N4, false),
        new Order.Add(N4, true),
        new Order.Replace(N2, N4),
        new Order.Members(List.of(N1, N4)));
  }

  @ParameterizedTest
  @MethodSource("commandsThatAddN4")
  void aNewServerThatIsSilentForTenElectionTimeoutsIsRefused(Order order) {
    admin.carryOut(order, outcomes::add);
    context.runFor(MAX_SILENCE.multipliedBy(2));
    admin.receive(N1, new MembersAre(1, MEMBERS, 5));
    context.runFor(MAX_SILENCE.minusMillis(1));
    assertThat(outcomes).as("the search for a leader does not count").isEmpty();

    context.runFor(RaftConfig.DEFAULT.clientRetry());

    assertThat(outcomes).containsExactly(new OrderOutcome.Refused("n4 did not answer for 3s"));
    assertThat(context.facts()).containsExactly(new AddGivenUp(N4));
    assertThat(context.timer("retry").isRunning()).isFalse();
  }

  @Test
  void eachNewServerHasTheWholeTimeToAnswer() {
    admin.carryOut(new Order.Members(List.of(N3, N4)), outcomes::add);
    admin.receive(N1, new MembersAre(1, voters(1, 2), 5));
    context.runFor(MAX_SILENCE.minusMillis(1));
    admin.receive(N3, new DiskIs(2, 6));
    context.runFor(MAX_SILENCE.minusMillis(1));
    admin.receive(N4, new DiskIs(3, 7));
    admin.receive(N1, new OrderDone(4));

    assertThat(outcomes).containsExactly(new OrderOutcome.Done());
  }

  @Test
  void aNewServerIsAskedTenTimesEvenIfRetriesAreRare() {
    FakeContext<RaftMessage> own = new FakeContext<>("admin");
    RaftConfig config =
        new RaftConfig(
            RaftConfig.DEFAULT.electionTimeout(), RaftConfig.DEFAULT.heartbeat(), 1, MAX_SILENCE);
    RaftAdministrator patient = new RaftAdministrator(own, List.of(N1), config);
    patient.carryOut(new Order.Add(N4, false), outcomes::add);
    patient.receive(N1, new MembersAre(1, MEMBERS, 5));

    own.runFor(MAX_SILENCE.multipliedBy(20));

    assertThat(own.takeSent()).filteredOn(sent -> sent.to().equals("n4")).hasSize(10);
  }

  @Test
  void retriesAtEveryMemberThatItHasHeardOf() {
    admin.carryOut(new Order.Remove(N2), outcomes::add);
    admin.receive(N1, new MembersAre(1, MEMBERS, 5));
    context.takeSent();
    context.runFor(RaftConfig.DEFAULT.clientRetry().multipliedBy(3));

    assertThat(context.takeSent()).map(Sent::to).containsExactlyInAnyOrder("n1", "n2", "n3");
  }
}
