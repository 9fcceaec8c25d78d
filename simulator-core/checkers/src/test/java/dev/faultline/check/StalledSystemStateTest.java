package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.StalledSystemState.Lead;
import dev.faultline.values.NodeId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which systems are stuck in the same way? */
class StalledSystemStateTest {
  @ParameterizedTest(name = "{0} {1} and {2} {3}")
  @DisplayName(
      "a kind of message more is no other trouble, nor is a server without a leader that fell"
          + " silent")
  @CsvSource({
    "STEADY, Append Refuse, STEADY, Append Refuse",
    "STEADY, Append Refuse, STEADY, Accept Append Refuse",
    "STEADY, Commit Conflict Prepare, STEADY, Commit Prepare Yes",
    "LOST, AskVote, NEVER, AskVote",
    "CHANGING, Append Vote, CHANGING, AskVote",
    "MANY, Prepare Refuse, STEADY, Prepare Refuse",
    "MANY, Prepare Refuse, LOST, Prepare Refuse",
    "LOST, '', NEVER, ''",
    "LOST, AskVote, LOST, ''",
  })
  void alike(Lead lead, String messages, Lead otherLead, String others) {
    StalledSystemState one = standstill(lead, messages);
    StalledSystemState other = standstill(otherLead, others);
    assertThat(one.isLike(other)).isTrue();
    assertThat(other.isLike(one)).isTrue();
  }

  @ParameterizedTest(name = "{0} {1} and {2} {3}")
  @DisplayName("other answers, other leaders and silence are")
  @CsvSource({
    "STEADY, Append Refuse, STEADY, Append Accept",
    "STEADY, Append Refuse, LOST, AskVote Vote",
    "STEADY, Message, LOST, Message",
    "STEADY, Append Accept, CHANGING, Append Accept",
    "MANY, Prepare Refuse, CHANGING, Prepare Refuse",
    "STEADY, Append Refuse, STEADY, ''",
    "STEADY, '', LOST, ''",
  })
  void different(Lead lead, String messages, Lead otherLead, String others) {
    StalledSystemState one = standstill(lead, messages);
    StalledSystemState other = standstill(otherLead, others);
    assertThat(one.isLike(other)).isFalse();
    assertThat(other.isLike(one)).isFalse();
  }

  @Test
  @DisplayName("of a server by itself only who leads can be compared")
  void byItself() {
    StalledSystemState refused = standstill(Lead.STEADY, "Append Refuse");
    assertThat(refused.isLedLike(standstill(Lead.STEADY, ""))).isTrue();
    assertThat(refused.isLedLike(standstill(Lead.LOST, ""))).isFalse();
    assertThat(refused.isLedLike(standstill(Lead.CHANGING, ""))).isFalse();
  }

  @Test
  void describesWhyNothingProgresses() {
    List<NodeId> two = List.of(NodeId.of("n1"), NodeId.of("n3"));
    assertThat(new StalledSystemState(Lead.STEADY, two, List.of("A", "B")).describe())
        .isEqualTo("n1 and n3 lead, servers keep sending A, B");
    assertThat(standstill(Lead.LOST, "A B C D E").describe())
        .isEqualTo("nobody leads, servers keep sending A, B, C, D, …");
    assertThat(standstill(Lead.LOST, "A B C D").describe()).endsWith("D");
    assertThat(standstill(Lead.CHANGING, "A").describe()).isEqualTo("leadership keeps changing");
    assertThat(standstill(Lead.NEVER, "").describe()).isEmpty();
  }

  private static StalledSystemState standstill(Lead lead, String messages) {
    List<String> kinds =
        Arrays.stream(messages.split(" ")).filter(kind -> !kind.isEmpty()).toList();
    return new StalledSystemState(lead, List.of(), kinds);
  }
}
