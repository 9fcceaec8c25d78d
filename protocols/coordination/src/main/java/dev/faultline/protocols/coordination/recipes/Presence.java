package dev.faultline.protocols.coordination.recipes;

import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Watch;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps a client in a group for as long as it wants to be: ZooKeeper's "Group Membership". Members
 * are ephemeral entries, so the dead leave by themselves, and one that was taken for dead joins
 * again.
 */
public final class Presence {
  private final Connection connection;
  private final EntryPath group;
  private Place place;
  private boolean wanted;
  private boolean busy;
  private Runnable settled = () -> {};

  public Presence(Connection connection, EntryPath group) {
    this.connection = connection;
    this.group = group;
    this.place = new Place(connection);
  }

  /**
   * Joins or leaves.
   *
   * @param then runs once it is so, unless something else is wanted before
   */
  public void want(boolean member, Runnable then) {
    wanted = member;
    settled = then;
    if (!busy) {
      reconcile();
    }
  }

  private void reconcile() {
    busy = wanted != place.isTaken();
    if (!busy) {
      Runnable then = settled;
      settled = () -> {};
      then.run();
    } else if (wanted) {
      place.take(group, made -> reconcile(), this::reconcile);
    } else {
      Place old = place;
      place = new Place(connection);
      old.leave(this::reconcile);
    }
  }

  /** Asks who is in a group, in the order in which they joined. */
  public static void members(Connection connection, EntryPath group, Consumer<List<String>> then) {
    connection.call(
        new Request.Look(Watch.children(group), false),
        listed -> then.accept(listed.dataOfChildren()));
  }
}
