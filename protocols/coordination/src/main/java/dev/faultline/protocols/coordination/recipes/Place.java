package dev.faultline.protocols.coordination.recipes;

import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Made;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One ephemeral entry of a client below a directory, from asking for it to deleting it. */
final class Place {
  private final Connection connection;
  private boolean asked;
  private @Nullable Made entry;
  private @Nullable Runnable left;

  Place(Connection connection) {
    this.connection = connection;
  }

  /**
   * Asks for the entry, unless it is being made. Neither action runs once the place is being left.
   *
   * @param lost runs when the entry has gone with its session; the place may be taken again then
   */
  void take(EntryPath directory, Consumer<Made> taken, Runnable lost) {
    if (asked) {
      return;
    }
    asked = true;
    connection.enter(
        directory,
        made -> {
          asked = false;
          entry = made;
          if (left == null) {
            taken.accept(made);
          } else {
            leave(left);
          }
        },
        () -> {
          entry = null;
          lost.run();
        });
  }

  /** Is the entry there, for all that the client knows? */
  boolean isTaken() {
    return entry != null;
  }

  /** Has the client begun to leave? */
  boolean isLeft() {
    return left != null;
  }

  /** Leaves for good. An entry that is being made is waited for, or it would stay. */
  void leave(Runnable then) {
    left = then;
    if (entry != null) {
      connection.leave(entry.path(), then);
    } else if (!asked) {
      then.run();
    }
  }
}
