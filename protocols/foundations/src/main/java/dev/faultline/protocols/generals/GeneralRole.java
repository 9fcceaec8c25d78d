package dev.faultline.protocols.generals;

import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import java.util.List;

/** What one general does in one agreement. */
sealed interface GeneralRole
    permits GeneralRole.Commander, OralMessagesLieutenant, SignedMessagesLieutenant {
  /** Takes a message that is on time and has a valid path; returns false if it is ignored. */
  boolean receive(Relay relay);

  /** Returns the messages of a round; each goes to every general that is not in its path. */
  List<Relay> messages(int round);

  /** Returns the order to obey, after the last round. */
  AttackOrRetreat decide();

  /** Step 1 of both algorithms: the commander sends its order to every lieutenant. */
  record Commander(Relay command) implements GeneralRole {
    @Override
    public boolean receive(Relay relay) {
      return false;
    }

    @Override
    public List<Relay> messages(int round) {
      return round == 1 ? List.of(command) : List.of();
    }

    @Override
    public AttackOrRetreat decide() {
      return command.order();
    }
  }
}
