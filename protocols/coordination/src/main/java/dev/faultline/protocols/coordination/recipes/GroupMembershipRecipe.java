package dev.faultline.protocols.coordination.recipes;

import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Watch;
import java.util.List;
import java.util.function.Consumer;

/**
 * Group membership, after ZooKeeper's recipe of that name. Members are ephemeral entries, so a dead
 * client leaves automatically. A live client whose session expires joins again.
 */
public final class GroupMembershipRecipe {
  private final Connection connection;
  private final EntryPath group;
  private EphemeralZnode ephemeral;
  private boolean shouldBeMember;
  private boolean busy;
  private Runnable onReconciled = () -> {};

  public GroupMembershipRecipe(Connection connection, EntryPath group) {
    this.connection = connection;
    this.group = group;
    this.ephemeral = new EphemeralZnode(connection);
  }

  /** Joins or leaves the group, and runs {@code then} unless another call supersedes this one. */
  public void want(boolean member, Runnable then) {
    shouldBeMember = member;
    onReconciled = then;
    if (!busy) {
      reconcile();
    }
  }

  private void reconcile() {
    busy = shouldBeMember != ephemeral.exists();
    if (!busy) {
      Runnable then = onReconciled;
      onReconciled = () -> {};
      then.run();
    } else if (shouldBeMember) {
      ephemeral.create(group, made -> reconcile(), this::reconcile);
    } else {
      EphemeralZnode old = ephemeral;
      ephemeral = new EphemeralZnode(connection);
      old.leave(this::reconcile);
    }
  }

  /** Lists the members of a group, in the order in which they joined. */
  public static void members(Connection connection, EntryPath group, Consumer<List<String>> then) {
    connection.call(
        new Request.Look(Watch.children(group), false),
        listed -> then.accept(listed.dataOfChildren()));
  }
}
